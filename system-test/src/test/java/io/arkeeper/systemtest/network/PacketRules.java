package io.arkeeper.systemtest.network;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The packets to drop on the way to and from each member. They are dropped at the receiver, so that one direction can
 * be cut alone, and the sender gets no error.
 *
 * @param addresses of the members, by ordinal
 * @param outside the address that clients come from
 * @param clientPort the port that they connect to
 * @param cut links that drop all packets
 * @param withoutClients members that clients cannot reach
 * @param stalled links that withhold their bytes
 * @param stalledFromClients members that get no bytes from clients
 * @param stalledToClients members whose clients get no bytes
 * @param lossy how many of a hundred packets from other members are lost, by member
 */
record PacketRules(
        List<String> addresses,
        String outside,
        int clientPort,
        Set<Link> cut,
        Set<Integer> withoutClients,
        Set<Link> stalled,
        Set<Integer> stalledFromClients,
        Set<Integer> stalledToClients,
        Map<Integer, Integer> lossy) {

    /**
     * The last segment of each write has PSH, and TCP delivers nothing behind a missing segment. Handshakes and pure
     * acknowledgements pass, so the other direction keeps flowing, and the retransmitted bytes arrive after the stall.
     */
    private static final String WITHHELD = "! --tcp-flags PSH,FIN,RST NONE";

    /**
     * The mark of packets that are routed to nowhere. If its own filter dropped them, the sender would retry at once with
     * each acknowledgement, which would be lost with them.
     */
    static final String DISCARDED = "1";

    /** The rules in a member's own namespace, as {@code iptables-restore} reads them. */
    String at(int member) {
        StringBuilder rules = new StringBuilder("*filter\n:INPUT ACCEPT [0:0]\n:OUTPUT ACCEPT [0:0]\n");
        cut.stream()
                .filter(link -> link.to() == member)
                .map(Link::from)
                .sorted()
                .forEach(from -> rules.append("-A INPUT -s %s -j DROP\n".formatted(addresses.get(from))));
        if (withoutClients.contains(member)) {
            rules.append("-A INPUT -s %s -p tcp --dport %d -j DROP\n".formatted(outside, clientPort));
            rules.append("-A OUTPUT -d %s -p tcp --sport %d -j DROP\n".formatted(outside, clientPort));
        }
        stalled.stream()
                .filter(link -> link.to() == member)
                .map(Link::from)
                .sorted()
                .forEach(from ->
                        rules.append("-A INPUT -s %s -p tcp %s -j DROP\n".formatted(addresses.get(from), WITHHELD)));
        if (stalledFromClients.contains(member)) {
            rules.append("-A INPUT -s %s -p tcp --dport %d %s -j DROP\n".formatted(outside, clientPort, WITHHELD));
        }
        if (lossy.containsKey(member)) {
            rules.append("-A INPUT ! -i lo ! -s %s -m statistic --mode random --probability 0.%02d -j DROP\n"
                    .formatted(outside, lossy.get(member)));
        }
        rules.append("COMMIT\n*mangle\n");
        if (stalledToClients.contains(member)) {
            rules.append("-A OUTPUT -d %s -p tcp --sport %d %s -j MARK --set-mark %s\n"
                    .formatted(outside, clientPort, WITHHELD, DISCARDED));
        }
        return rules.append("COMMIT\n").toString();
    }
}
