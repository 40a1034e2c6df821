package io.arkeeper.cli.operation.release;

import io.arkeeper.cli.ensemble.TreeFit;
import io.arkeeper.cli.kube.preflight.Check;
import io.arkeeper.cli.kube.release.RenderedHeap;
import io.arkeeper.cli.kube.release.RenderedManifest;
import io.arkeeper.cli.kube.state.EnsembleSnapshot;
import io.arkeeper.core.report.MemberReport;
import java.util.Optional;

/** Whether the znodes of a release fit into their share of the heap that an upgrade gives to the members. */
record HeapCheck(EnsembleSnapshot now) {

    Optional<Check> against(RenderedManifest after) {
        return RenderedHeap.shares(after)
                .flatMap(shares -> now.members().values().stream()
                        .filter(MemberReport::ready)
                        .flatMap(member -> member.load().stream())
                        .findFirst()
                        .flatMap(load -> TreeFit.warning(load.treeBytes(), shares)))
                .map(sentence -> new Check.Warn("heap", sentence));
    }
}
