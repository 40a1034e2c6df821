package io.arkeeper.member.server;

import io.arkeeper.core.application.Application;
import io.arkeeper.core.application.Applications;
import io.arkeeper.core.report.ApplicationsReport;
import io.arkeeper.core.report.EarlierLogins;
import io.arkeeper.member.internals.ZooKeeperFields;
import io.arkeeper.member.server.applications.AclLogins;
import io.arkeeper.member.server.process.ProcessContext;
import io.arkeeper.member.server.store.SubtreeUsage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.ServerCnxn;
import org.apache.zookeeper.server.quorum.GuardedPeer;
import org.apache.zookeeper.server.quorum.QuorumAccess;

/** Collects a member's {@link ApplicationsReport}. */
final class ApplicationReports {

    private ApplicationReports() {}

    static ApplicationsReport of(GuardedPeer peer, ProcessContext context) {
        Applications known = context.logins().applications().current();
        SubtreeUsage subtrees = peer.database().orElseThrow().tree().subtrees();
        subtrees.keepOnly(known.applications().stream()
                .flatMap(each -> each.roots().stream())
                .toList());
        Map<String, Long> connections = new TreeMap<>();
        context.logins().passwords().keySet().stream()
                .filter(known::hasLogin)
                .forEach(login -> connections.put(login, 0L));
        Map<String, Long> byApplication = new HashMap<>();
        if (!known.isEmpty()) {
            QuorumAccess.clientPorts(peer)
                    .forEach(port -> port.getConnections().forEach(each -> {
                        count(each, connections);
                        context.confinement()
                                .applicationOf(each.getAuthInfo())
                                .ifPresent(name -> byApplication.merge(name, 1L, Long::sum));
                    }));
        }
        return new ApplicationsReport(
                known.applications().stream()
                        .map(each -> state(each, subtrees.of(each), byApplication.getOrDefault(each.name(), 0L)))
                        .toList(),
                connections.entrySet().stream()
                        .map(login -> new ApplicationsReport.Login(login.getKey(), login.getValue()))
                        .toList(),
                context.confinement().refusals().recent(),
                context.confinement().refusals().isComplete());
    }

    static EarlierLogins earlierLogins(GuardedPeer peer, ProcessContext context) {
        DataTree tree = peer.database().orElseThrow().getDataTree();
        return AclLogins.earlier(
                context.logins().applications().current(),
                () -> ZooKeeperFields.nodes(tree).entrySet().stream()
                        .map(Map.Entry::getKey)
                        .iterator(),
                path -> Optional.ofNullable(tree.getNode(path))
                        .map(tree::getACL)
                        .orElse(List.of()));
    }

    private static void count(ServerCnxn connection, Map<String, Long> connections) {
        connection.getAuthInfo().stream()
                .filter(id -> id.getScheme().equals("sasl"))
                .forEach(id -> connections.computeIfPresent(id.getId(), (_, count) -> count + 1));
    }

    private static ApplicationsReport.State state(Application application, SubtreeUsage.Usage usage, long connections) {
        return new ApplicationsReport.State(application, usage.znodes(), usage.bytes(), connections);
    }
}
