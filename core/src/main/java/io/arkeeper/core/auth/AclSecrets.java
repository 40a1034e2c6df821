package io.arkeeper.core.auth;

import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Removes passwords from the text of an ACL, whose entries are {@code SCHEME:ID:PERMISSIONS}, with or without commas. */
public final class AclSecrets {

    // ZooKeeper ignores this id, but its manual writes auth:USER:PASSWORD. A password may have any character.
    private static final Pattern AUTH = Pattern.compile(
            "(?s)(?<=(?:^|\\[|, |:[cdrwa]{1,5})auth:)[^:].*?(?=:(?:[cdrwa]*|[0-9]++)(?:, )?(?:(?:world|digest|ip|sasl|x509):|]?\\z))");
    private static final Pattern DIGEST = Pattern.compile("(?<=digest:)[^:]++:[^:]++");

    private AclSecrets() {}

    public static String removedFrom(String acl) {
        return DIGEST.matcher(AUTH.matcher(acl).replaceAll("")).replaceAll(AclSecrets::digest);
    }

    private static String digest(MatchResult id) {
        return DigestIds.user(id.group()).isEmpty() ? ":x" : Matcher.quoteReplacement(id.group());
    }
}
