package io.arkeeper.member.backup.history;

import io.arkeeper.core.auth.DigestIds;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.data.ACL;

/** An ACL as zkCli's {@code setAcl} takes it, but without the hashes of passwords. */
final class AclText {
    private AclText() {}

    static String of(List<ACL> acl) {
        return acl.stream().map(AclText::entry).collect(Collectors.joining(","));
    }

    private static String entry(ACL entry) {
        String scheme = entry.getId().getScheme();
        String id = scheme.equals("digest")
                ? DigestIds.user(entry.getId().getId()) + ":x"
                : entry.getId().getId();
        return scheme + ":" + id + ":" + ZKUtil.getPermString(entry.getPerms());
    }
}
