package io.arkeeper.core.backup;

/** What a key for backups must be. It is not stretched like a password, so it has to be long and random. */
public final class BackupKey {

    private BackupKey() {}

    public static boolean isUsable(String key) {
        return key.matches("\\p{Print}{32,1024}");
    }

    /** @param where the place of the key that is not usable */
    public static String refusal(String where) {
        return where + " is not one line of 32 to 1024 ASCII characters; a new key is made with 'openssl rand -hex 32'";
    }
}
