package io.arkeeper.systemtest.network;

import io.arkeeper.core.MemberId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A network namespace for each pod, all connected to one bridge, and this process too. On loopback, all connections
 * come from 127.0.0.1, so no rule could select the packets of one member.
 *
 * <p>The names of the namespaces contain the id of the process that created them. If it was killed, the next process
 * removes its namespaces and the members in them.
 */
public final class NamespaceNetwork implements OwnAddresses, AutoCloseable {

    private static final Pattern NAME = Pattern.compile("arkeeper-soak-(?<maker>[0-9]+)-.*");
    private static final int CLIENT_PORT = 2181;
    private static final int OUTSIDE = 254; // its address ends so; pods have lower ones
    private static final String INTERFACE = "eth0";

    private final Families families;
    private final long maker = ProcessHandle.current().pid();
    private final String switchboard = namespace("switch");
    private final String ownEnd = "ark" + maker;
    private final List<String> addresses = new ArrayList<>();
    private final Map<Integer, String> applied = new HashMap<>();
    private final Map<MemberId, Integer> observers = new ConcurrentHashMap<>();
    private final Set<Link> cut = new HashSet<>();
    private final Set<Integer> withoutClients = new HashSet<>();
    private final Set<Link> stalled = new HashSet<>();
    private final Set<Integer> stalledFromClients = new HashSet<>();
    private final Set<Integer> stalledToClients = new HashSet<>();
    private final Set<Integer> discarding = new HashSet<>(); // members that have the route for marked packets
    private final Map<Integer, Integer> lossy = new HashMap<>();
    private final Set<Integer> slow = new HashSet<>();
    private final Thread atExit = new Thread(this::removeNamespaces);
    private boolean canLose;
    private Optional<Slowness> slowness = Optional.empty();

    private NamespaceNetwork(Families families) {
        this.families = families;
    }

    /** A network for this number of voters. */
    public static NamespaceNetwork of(int pods) throws NetworkUnavailable {
        return of(pods, Families.IPV4);
    }

    /** The same with other addresses than those of IPv4. */
    public static NamespaceNetwork of(int pods, Families families) throws NetworkUnavailable {
        for (String program : List.of("ip", "nsenter", packetFilter(families))) {
            if (Tools.find(program).isEmpty()) {
                throw new NetworkUnavailable("there is no program '" + program + "' on this machine");
            }
        }
        NamespaceNetwork network = new NamespaceNetwork(families);
        network.removeNamespaces();
        Tools.Ended first = Tools.run("", List.of("ip", "netns", "add", network.switchboard));
        if (!first.well()) {
            throw new NetworkUnavailable("no network namespace can be made, which needs root: " + first.output());
        }
        try {
            Runtime.getRuntime().addShutdownHook(network.atExit);
            network.plugIn(pods);
            network.tryOut();
            return network;
        } catch (IllegalStateException e) {
            network.close();
            throw new NetworkUnavailable(e.getMessage());
        }
    }

    private void plugIn(int pods) {
        inside(switchboard, "ip", "link", "add", "br0", "type", "bridge");
        inside(switchboard, "ip", "link", "set", "br0", "up");
        plug("outside", ownEnd, Long.toString(maker));
        ip(adding(outside(), ownEnd));
        ip("link", "set", ownEnd, "up");
        for (int pod = 0; pod < pods; pod++) {
            String namespace = namespace(pod);
            ip("netns", "add", namespace);
            plug("pod" + pod, INTERFACE, namespace);
            String address = address(MemberId.ofOrdinal(pod));
            addresses.add(address);
            add(pod, address);
            if (families == Families.DUAL_STACK) {
                add(pod, ipv4Address(MemberId.ofOrdinal(pod)));
            }
            inside(namespace, "ip", "link", "set", INTERFACE, "up");
            inside(namespace, "ip", "link", "set", "lo", "up");
        }
    }

    private void add(int pod, String address) {
        List<String> command = entering(pod, "ip");
        command.addAll(List.of(adding(address, INTERFACE)));
        Tools.require("", command);
    }

    /** Without {@code nodad} an IPv6 address cannot be used for a second. */
    private static String[] adding(String address, String device) {
        return address.contains(":")
                ? new String[] {"addr", "add", address + "/64", "dev", device, "nodad"}
                : new String[] {"addr", "add", address + "/24", "dev", device};
    }

    private static String packetFilter(Families families) {
        return families == Families.IPV4 ? "iptables-restore" : "ip6tables-restore";
    }

    private void plug(String socket, String end, String namespace) {
        inside(switchboard, "ip", "link", "add", socket, "type", "veth", "peer", "name", end, "netns", namespace);
        inside(switchboard, "ip", "link", "set", socket, "master", "br0", "up");
    }

    private void tryOut() {
        restore();
        lossy.put(0, 1);
        canLose = Tools.run(rules().at(0), entering(0, packetFilter(families))).well();
        slowness = List.of(Slowness.values()).stream()
                .filter(one -> Tools.run("", discipline(0, one)).well())
                .findFirst();
        slow.add(0);
        applied.clear();
        restore();
    }

    /** Whether packets can be lost by chance. */
    public boolean canLose() {
        return canLose;
    }

    /** How links can be made slow, if at all. */
    public Optional<Slowness> slowness() {
        return slowness;
    }

    @Override
    public String address(MemberId id) {
        return host(id.value());
    }

    /** One more address for a pod, a different one for each pod and {@code number}, which is less than 20. */
    public String address(int ordinal, int number) {
        return host(20 + 10 * number + ordinal);
    }

    /** The second address of a pod in dual stack. */
    public String ipv4Address(MemberId id) {
        return ipv4(id.value());
    }

    /** The addresses and ports on which a pod listens, as {@code ss} prints them. */
    public String listening(int ordinal) {
        return Tools.require("", entering(ordinal, "ss", "--listening", "--tcp", "--numeric"));
    }

    private String host(int last) {
        return families == Families.IPV4 ? ipv4(last) : "fd00:198:18:%x::%x".formatted(maker % 0x10000, last);
    }

    /** An address in 198.18.0.0/15, which is reserved for network tests; above those of a test cluster's pods. */
    private String ipv4(int last) {
        return "198.18.%d.%d".formatted(128 + maker % 128, last);
    }

    private String outside() {
        return host(OUTSIDE);
    }

    @Override
    public List<String> enter(MemberId id) {
        String program = Tools.find("nsenter").orElseThrow().toString();
        return List.of(program, "--net=/run/netns/" + namespace(observers.getOrDefault(id, id.ordinal())));
    }

    /** Gives an observer the place of a voter that does not run. Its links have that ordinal. */
    public synchronized void place(MemberId observer, int ordinal) {
        observers.put(observer, ordinal);
        move(MemberId.ofOrdinal(ordinal), address(observer));
    }

    @Override
    public synchronized void move(MemberId id, String address) {
        inside(namespace(id.ordinal()), "ip", "addr", "flush", "dev", INTERFACE);
        add(id.ordinal(), address);
        addresses.set(id.ordinal(), address);
        apply();
    }

    /** The connections that this member opens from now on block a write as soon as a few kilobytes have not arrived. */
    public void shrinkSendBuffers(int member) {
        inside(namespace(member), "sh", "-c", "echo 4096 4096 4096 > /proc/sys/net/ipv4/tcp_wmem");
        inside(
                namespace(member),
                "ip",
                "link",
                "set",
                INTERFACE,
                "gso_max_size",
                "2048"); // a segment fills beyond that buffer
    }

    /** From now on nothing arrives over these links. */
    public synchronized void cut(Set<Link> links) {
        cut.addAll(links);
        apply();
    }

    /** From now on no client reaches this member. */
    public synchronized void cutFromClients(int member) {
        withoutClients.add(member);
        apply();
    }

    /** From now on these links withhold their bytes, as a proxy can, while the opposite direction keeps flowing. */
    public synchronized void stall(Set<Link> links) {
        stalled.addAll(links);
        apply();
    }

    /** The same for the bytes that clients send to this member. */
    public synchronized void stallFromClients(int member) {
        stalledFromClients.add(member);
        apply();
    }

    /** The same for the bytes that this member sends to clients. */
    public synchronized void stallToClients(int member) {
        String family = families == Families.IPV4 ? "-4" : "-6";
        String mark = PacketRules.DISCARDED;
        if (discarding.add(member)) {
            inside(namespace(member), "ip", family, "route", "add", "default", "dev", "lo", "table", mark);
            inside(namespace(member), "ip", family, "rule", "add", "fwmark", mark, "table", mark);
        }
        stalledToClients.add(member);
        apply();
    }

    /** From now on every seventh packet from another member does not arrive at this one. */
    public synchronized void lose(int member) {
        lossy.put(member, 15);
        apply();
    }

    /** From now on all that this member sends is slow. */
    public synchronized void slowDown(int member) {
        slow.add(member);
        Tools.require("", discipline(member, slowness.orElseThrow()));
    }

    /** Lets these links deliver their bytes again. */
    public synchronized void release(Set<Link> links) {
        stalled.removeAll(links);
        apply();
    }

    /** Ends the cuts and the losses of these members, while the others keep theirs. */
    public synchronized void reconnect(Collection<Integer> members) {
        cut.removeIf(link -> members.contains(link.from()) || members.contains(link.to()));
        withoutClients.removeAll(members);
        members.forEach(lossy::remove);
        apply();
    }

    /** Removes all faults. */
    public synchronized void restore() {
        cut.clear();
        withoutClients.clear();
        stalled.clear();
        stalledFromClients.clear();
        stalledToClients.clear();
        lossy.clear();
        apply();
        slow.forEach(member ->
                Tools.run("", entering(member, "tc", "qdisc", "del", "dev", INTERFACE, "root"))); // where there is one
        slow.clear();
    }

    private void apply() {
        PacketRules rules = rules();
        for (int member = 0; member < addresses.size(); member++) {
            String wanted = rules.at(member);
            if (!wanted.equals(applied.get(member))) {
                Tools.require(wanted, entering(member, packetFilter(families)));
                applied.put(member, wanted);
            }
        }
    }

    private PacketRules rules() {
        return new PacketRules(
                addresses,
                outside(),
                CLIENT_PORT,
                cut,
                withoutClients,
                stalled,
                stalledFromClients,
                stalledToClients,
                lossy);
    }

    private List<String> discipline(int member, Slowness how) {
        List<String> command = new ArrayList<>(entering(member, "tc", "qdisc", "replace", "dev", INTERFACE, "root"));
        command.addAll(how.discipline());
        return command;
    }

    private List<String> entering(int member, String... command) {
        List<String> whole = new ArrayList<>(List.of("ip", "netns", "exec", namespace(member)));
        whole.addAll(List.of(command));
        return whole;
    }

    private String namespace(int ordinal) {
        return namespace("pod" + ordinal);
    }

    private String namespace(String name) {
        return "arkeeper-soak-%d-%s".formatted(ProcessHandle.current().pid(), name);
    }

    private static void ip(String... arguments) {
        List<String> command = new ArrayList<>(List.of("ip"));
        command.addAll(List.of(arguments));
        Tools.require("", command);
    }

    private static void inside(String namespace, String... command) {
        List<String> whole = new ArrayList<>(List.of("ip", "netns", "exec", namespace));
        whole.addAll(List.of(command));
        Tools.require("", whole);
    }

    /** Removes the namespaces of this process, and of processes that no longer exist. */
    private void removeNamespaces() {
        Tools.run("", List.of("ip", "link", "del", ownEnd)); // it would remain for a while after its namespace
        for (String line :
                Tools.run("", List.of("ip", "netns", "list")).output().lines().toList()) {
            String namespace = line.split(" ")[0];
            Matcher name = NAME.matcher(namespace);
            if (name.matches() && isLeftOver(Long.parseLong(name.group("maker")))) {
                killThoseIn(namespace);
                Tools.run("", List.of("ip", "netns", "del", namespace));
            }
        }
    }

    private boolean isLeftOver(long itsMaker) {
        return itsMaker == maker || ProcessHandle.of(itsMaker).isEmpty();
    }

    private static void killThoseIn(String namespace) {
        Tools.run("", List.of("ip", "netns", "pids", namespace))
                .output()
                .lines()
                .filter(line -> line.matches("[0-9]+"))
                .map(Long::parseLong)
                .flatMap(pid -> ProcessHandle.of(pid).stream())
                .forEach(ProcessHandle::destroyForcibly);
    }

    @Override
    public void close() {
        removeNamespaces();
        Runtime.getRuntime().removeShutdownHook(atExit);
    }
}
