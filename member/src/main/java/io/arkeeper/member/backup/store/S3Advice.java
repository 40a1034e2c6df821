package io.arkeeper.member.backup.store;

import java.util.Locale;

/**
 * What to do about an error of an S3 server, or of a proxy before it. The codes are those of Amazon S3, MinIO, Alibaba
 * OSS, Tencent COS and Huawei OBS.
 *
 * @param code empty where the response is not S3's
 * @param said S3's message, or the text of another response; servers give several causes the same code
 * @param action the name of the request in a bucket policy
 */
record S3Advice(int status, String code, String said, String action) {

    String text() {
        return switch (code) {
            case "NoSuchBucket" -> "create the bucket, or correct backup.target";
            case "InvalidAccessKeyId",
                    "SignatureDoesNotMatch",
                    "ExpiredToken",
                    "InvalidToken",
                    "InvalidTokenId",
                    "InvalidSecurityToken",
                    "SecurityTokenExpired",
                    "TokenRefreshRequired" -> "correct the credentials in the Secret of backup.s3.existingSecret";
            case "RequestTimeTooSkewed" -> "set the clocks of the node and the server";
            case "AuthorizationHeaderMalformed", "PermanentRedirect", "TemporaryRedirect" ->
                "set backup.s3.region and backup.s3.endpoint to those of the bucket";
            case "SecondLevelDomainForbidden", "PathStyleDomainForbidden", "VirtualHostDomainRequired" ->
                "set backup.s3.virtualHosted to true";
            case "InvalidObjectState" ->
                "the file is in an archive storage class: bring it back, and keep lifecycle rules from moving the backup there";
            case "AllAccessDisabled", "AccountProblem", "UserDisable", "NotSignedUp" ->
                "the account or the bucket is disabled: ask the provider";
            case String _
            when status == 507 || code.contains("Quota") ->
                "it is full: give the bucket more room, or lower backup.retentionDays";
            case "" -> withoutCode();
            default -> byMessage();
        };
    }

    private String byMessage() {
        if (isAboutEncryption()) {
            return status == 403 && mentions("kms")
                    ? "allow kms:GenerateDataKey and kms:Decrypt on the bucket's key for these credentials"
                    : "check backup.s3.serverSideEncryption, backup.s3.kmsKeyId and the server's key service";
        }
        if (mentions("api port")) {
            return "set backup.s3.endpoint to the port of the server's API, not of its console";
        }
        if (mentions("specified endpoint")) {
            return "set backup.s3.region and backup.s3.endpoint to those of the bucket";
        }
        if (mentions("worm|object lock|immutable")) {
            return "check the bucket's Object Lock; it must end before backup.retentionDays do";
        }
        if (code.matches("AccessDenied|AccessForbidden|Forbidden|Unauthorized\\w*")) {
            return "allow %s for these credentials%s"
                    .formatted(
                            action,
                            action.equals("s3:PutObject")
                                    ? "; if the bucket's policy requires encryption, set backup.s3.serverSideEncryption"
                                    : "");
        }
        return "check backup.s3.endpoint and the server's log";
    }

    private String withoutCode() {
        if (status == 426 || (status == 400 && mentions("https|ssl|tls"))) {
            return "that port needs TLS: write https:// in backup.s3.endpoint";
        }
        if (status / 100 == 3) {
            return "members follow no redirect: set backup.s3.endpoint to the scheme, host and port that it leads to";
        }
        if (status == 401 || status == 403) {
            return "that is no error of S3: check the port in backup.s3.endpoint, and the rules of a proxy before the server";
        }
        return status / 100 == 4
                ? "that is no error of S3: set backup.s3.endpoint to the host and port of the server's API"
                : "check backup.s3.endpoint and the server's log";
    }

    boolean isAboutEncryption() {
        return mentions("\\bkms|encryption");
    }

    private boolean mentions(String words) {
        return (code + " " + said).toLowerCase(Locale.ROOT).matches("(?s).*(" + words + ").*");
    }
}
