package io.arkeeper.systemtest.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * An S3 endpoint with TLS that keeps only the names of files. A real server has processors of its own, so this one has
 * the lowest priority. It has its own JVM, because a garbage collection of the clients would wait for its threads.
 */
final class DiscardingBucket implements AutoCloseable {
    private final Path secret;
    private final Process program;
    private final String port;

    DiscardingBucket(Path secret) throws IOException {
        this.secret = Files.createDirectories(secret);
        program = new ProcessBuilder(
                        "chrt",
                        "--idle",
                        "0",
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "--add-opens=java.base/sun.security.ssl=ALL-UNNAMED",
                        "-cp",
                        System.getProperty("java.class.path"),
                        BucketProgram.class.getName(),
                        secret.toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        port = program.inputReader().readLine();
        if (port == null) {
            throw new IOException("the bucket did not start");
        }
    }

    /** Of a member that writes its backup here. */
    Map<String, String> environment() {
        return Map.of(
                "ARKEEPER_BACKUP_TARGET", "s3:/" + BucketProgram.BUCKET,
                "ARKEEPER_BACKUP_S3_ENDPOINT", "https://localhost:" + port,
                "ARKEEPER_BACKUP_S3_SECRET", secret.toString());
    }

    @Override
    public void close() {
        program.destroyForcibly().onExit().join();
    }
}
