package io.arkeeper.member.names;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Addresses that {@link AddressResolver} returns without asking a name server, whose cache may have former ones. */
public final class KnownAddresses {

    /** The JDK creates the resolver, so it cannot be given an instance. */
    public static final KnownAddresses OF_PROCESS = new KnownAddresses();

    private final Map<String, InetAddress> addresses = new ConcurrentHashMap<>();

    public void put(String host, InetAddress address) {
        try { // with the name, which ZooKeeper resolves again and compares with certificates
            addresses.put(key(host), InetAddress.getByAddress(host, address.getAddress()));
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException(address + " is neither IPv4 nor IPv6", e);
        }
    }

    public void remove(String host) {
        addresses.remove(key(host));
    }

    public Optional<InetAddress> find(String host) {
        return Optional.ofNullable(addresses.get(key(host)));
    }

    private static String key(String host) {
        return host.toLowerCase(Locale.ROOT);
    }
}
