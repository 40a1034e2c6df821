package io.arkeeper.testing;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;

/** A real S3-compatible server on loopback that checks signatures, with the empty bucket {@code backups}. */
public final class S3Server implements AutoCloseable {
    public static final String ACCESS_KEY = "test-access";
    public static final String SECRET_KEY = "test/secret+key";

    private final ProcessBuilder command;
    private final int port;
    private Process process;

    /** @param program {@code s3proxy} or {@code minio} */
    public S3Server(String program, Path directory) throws IOException, InterruptedException {
        String executable = OtherPrograms.require(program).toString();
        Path data = Files.createDirectories(directory.resolve("data/backups")).getParent();
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        command = program.equals("minio") ? minio(executable, data) : s3proxy(executable, data);
        command.redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile());
        start();
    }

    private ProcessBuilder minio(String executable, Path data) {
        ProcessBuilder minio =
                new ProcessBuilder(executable, "server", "--address", "127.0.0.1:" + port, data.toString());
        minio.environment()
                .putAll(Map.of(
                        "MINIO_ROOT_USER",
                        ACCESS_KEY,
                        "MINIO_ROOT_PASSWORD",
                        SECRET_KEY,
                        "MINIO_UPDATE",
                        "off",
                        "MINIO_BROWSER",
                        "off",
                        "HOME",
                        data.getParent().toString()));
        return minio;
    }

    private ProcessBuilder s3proxy(String executable, Path data) throws IOException {
        Path properties = Files.writeString(
                data.resolveSibling("s3proxy.properties"), """
                s3proxy.endpoint=%s
                s3proxy.authorization=aws-v4
                s3proxy.identity=%s
                s3proxy.credential=%s
                jclouds.provider=filesystem-nio2
                jclouds.identity=unused
                jclouds.credential=unused
                jclouds.filesystem.basedir=%s
                """.formatted(endpoint(), ACCESS_KEY, SECRET_KEY, data));
        return new ProcessBuilder(executable, "--properties", properties.toString());
    }

    public URI endpoint() {
        return URI.create("http://127.0.0.1:" + port);
    }

    /** Also after {@link #close()}, with the same data. */
    public void start() throws IOException, InterruptedException {
        process = command.start();
        Instant deadline = Instant.now().plus(Duration.ofMinutes(2));
        while (!answers()) {
            if (process.waitFor(Duration.ofMillis(100)) || Instant.now().isAfter(deadline)) {
                close();
                throw new IOException("the server does not start: "
                        + Files.readString(command.redirectOutput().file().toPath()));
            }
        }
    }

    private boolean answers() {
        try {
            return ((HttpURLConnection) endpoint().resolve("/backups/").toURL().openConnection()).getResponseCode()
                    < 500;
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
