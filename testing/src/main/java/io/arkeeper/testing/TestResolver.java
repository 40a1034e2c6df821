package io.arkeeper.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.net.spi.InetAddressResolver;
import java.net.spi.InetAddressResolverProvider;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Security;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.stream.Stream;

/**
 * Resolves the names of {@link TestNames}, and besides them only {@code localhost}. In a process that does not use that class,
 * such as a {@link MemberProcess}, it leaves all to the member's resolver.
 *
 * <p>{@code jdk.net.hosts.file} would have to be set before a test runner first uses the network. Java takes the first provider
 * on the class path, so each module that uses {@link TestNames} names this one in its own test resources.
 */
public final class TestResolver extends InetAddressResolverProvider {

    private static volatile Optional<Path> hostsFile = Optional.empty();

    /** @param file lines of one address and one name; it is read at each lookup */
    static void use(Path file) {
        hostsFile = Optional.of(file);
    }

    @Override
    public InetAddressResolver get(Configuration configuration) {
        // The first lookup fixes these. A member's Main has set its own.
        if (Security.getProperty("networkaddress.cache.ttl") == null) {
            Security.setProperty("networkaddress.cache.ttl", "1");
            Security.setProperty("networkaddress.cache.negative.ttl", "0");
        }
        // As a service, so that tests notice if the member does not declare its own.
        return new Resolver(ServiceLoader.load(InetAddressResolverProvider.class).stream()
                .filter(provider -> provider.type() != TestResolver.class)
                .findFirst()
                .map(provider -> provider.get().get(configuration))
                .orElseGet(configuration::builtinResolver));
    }

    @Override
    public String name() {
        return "names of tests";
    }

    private record Resolver(InetAddressResolver ofMember) implements InetAddressResolver {

        @Override
        public Stream<InetAddress> lookupByName(String host, LookupPolicy policy) throws UnknownHostException {
            if (hostsFile.isEmpty() || host.equals("localhost")) {
                return ofMember.lookupByName(host, policy);
            }
            List<InetAddress> found = entries().stream()
                    .filter(entry -> entry.getHostName().equalsIgnoreCase(host))
                    .toList();
            if (found.isEmpty()) {
                throw new UnknownHostException(host + " is not among the test's names");
            }
            return found.stream();
        }

        @Override
        public String lookupByAddress(byte[] address) throws UnknownHostException {
            for (InetAddress entry : entries()) {
                if (Arrays.equals(entry.getAddress(), address)) {
                    return entry.getHostName();
                }
            }
            return ofMember.lookupByAddress(address);
        }

        private static List<InetAddress> entries() throws UnknownHostException {
            List<InetAddress> entries = new ArrayList<>();
            for (String line : hostsFile.map(Resolver::lines).orElse(List.of())) {
                String[] words = line.split(" ");
                if (words.length == 2) { // otherwise the line is still being written
                    entries.add(InetAddress.getByAddress(
                            words[1], InetAddress.ofLiteral(words[0]).getAddress()));
                }
            }
            return entries;
        }

        private static List<String> lines(Path file) {
            try {
                return Files.readAllLines(file);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
