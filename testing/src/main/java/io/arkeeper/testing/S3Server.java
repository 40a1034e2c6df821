package io.arkeeper.testing;

import java.io.IOException;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.HttpsURLConnection;

/** A real S3-compatible server on loopback that checks signatures, with the empty bucket {@code backups}. */
public final class S3Server implements AutoCloseable {
    public static final String ACCESS_KEY = "test-access";
    public static final String SECRET_KEY = "test/secret+key";

    private static final String HOST = "127.0.0.1";
    private static final String STORE_PASSWORD = "test-store";

    private final Optional<TestAuthority> authority;
    private final ProcessBuilder command;
    private final int port;
    private Process process;

    /** @param program {@code s3proxy} or {@code minio} */
    public S3Server(String program, Path directory) throws IOException, InterruptedException {
        this(program, directory, Optional.empty());
    }

    /** @param authority issues the server's certificate; empty for plain HTTP */
    public S3Server(String program, Path directory, Optional<TestAuthority> authority)
            throws IOException, InterruptedException {
        this.authority = authority;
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

    private ProcessBuilder minio(String executable, Path data) throws IOException {
        if (authority.isPresent()) {
            TestAuthority.Issued issued = authority.get().issue(HOST);
            Path certificates = Files.createDirectories(data.resolveSibling(".minio/certs"));
            Files.writeString(certificates.resolve("public.crt"), issued.certificate());
            Files.writeString(certificates.resolve("private.key"), issued.key());
        }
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
        Path properties = Files.writeString(data.resolveSibling("s3proxy.properties"), """
                %s
                s3proxy.authorization=aws-v4
                s3proxy.identity=%s
                s3proxy.credential=%s
                jclouds.provider=filesystem-nio2
                jclouds.identity=unused
                jclouds.credential=unused
                jclouds.filesystem.basedir=%s
                """.formatted(
                        s3proxyEndpoint(data), ACCESS_KEY, SECRET_KEY, data));
        return new ProcessBuilder(executable, "--properties", properties.toString());
    }

    private String s3proxyEndpoint(Path data) throws IOException {
        if (authority.isEmpty()) {
            return "s3proxy.endpoint=" + endpoint();
        }
        Path keys = data.resolveSibling("keys.p12");
        try (OutputStream out = Files.newOutputStream(keys)) {
            TestAuthority.keyStore(authority.get().issue(HOST), STORE_PASSWORD.toCharArray())
                    .store(out, STORE_PASSWORD.toCharArray());
        } catch (GeneralSecurityException e) {
            throw new IOException(e);
        }
        return """
                s3proxy.secure-endpoint=%s
                s3proxy.keystore-path=%s
                s3proxy.keystore-password=%s""".formatted(endpoint(), keys, STORE_PASSWORD);
    }

    public URI endpoint() {
        return URI.create((authority.isPresent() ? "https://" : "http://") + HOST + ":" + port);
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
            HttpURLConnection connection =
                    (HttpURLConnection) endpoint().resolve("/backups/").toURL().openConnection();
            if (connection instanceof HttpsURLConnection secure) {
                secure.setSSLSocketFactory(authority.orElseThrow().context().getSocketFactory());
            }
            return connection.getResponseCode() < 500;
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
