package io.arkeeper.member.browse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.arkeeper.core.json.Tree;
import io.arkeeper.member.server.TreeInMemory;
import io.arkeeper.testing.GoldenJson;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A member answers only from a current tree. */
final class DataRequestsTest {

    private final TreeInMemory tree = new TreeInMemory();

    private DataRequests member(boolean leads) {
        return new DataRequests(
                () -> Optional.of(tree.stored(leads)),
                new ZnodeChanges(
                        _ -> {
                            throw new IOException("no server");
                        },
                        65_536,
                        _ -> {}),
                new SubtreeSampler(Optional::empty, InstantSource.system()));
    }

    @Test
    void aFollowerAnswersOnlyOnceItHasTheZxid() throws Exception {
        Tree request = Tree.strict(Map.of("path", "/a", "zxid", "0x2"));
        tree.create("/a", 0);

        assertThatThrownBy(() -> member(false).sizes(Tree.strict(Map.of("path", "/a"))))
                .hasMessage("does not lead");
        assertThatThrownBy(() -> member(false).sizes(request)).hasMessage("is at zxid 0x1, behind 0x2");
        tree.create("/a/b", 0);
        assertThat(member(false).sizes(request)).containsEntry("visited", 2);
    }

    @Test
    void aMemberThatStopsServingDuringARead_givesNeitherZnodesNorTheirAbsence() throws Exception {
        tree.create("/a", 0);
        tree.serves(false);

        for (String path : List.of("/a", "/missing")) {
            assertThatThrownBy(() -> member(true).children(Tree.strict(Map.of("path", path))))
                    .hasMessage("does not serve clients");
        }
    }

    @Test
    void aSubtreeThatIsTooLargeIsNotDeleted() throws Exception {
        tree.createChildren("/a/", 200_000, 0);

        assertThatThrownBy(() -> member(true).deletion(Tree.strict(Map.of("path", "/a"))))
                .hasMessageStartingWith("/a has more than 200000 znodes");
    }

    @Test
    void theAnswersKeepTheirJson() throws Exception {
        DataRequests leader = member(true);
        tree.createChildren("/a/b", 2, 3);
        Tree full = Tree.strict(Map.of("path", "/a", "text", "b", "most", 1));
        Tree sparse = Tree.strict(Map.of("path", "/a/b1", "text", "x"));

        GoldenJson.assertWritten(
                "member-znode",
                GoldenJson.sorted(leader.znode(sparse), "acl"),
                GoldenJson.sorted(leader.znode(full), "acl"));
        GoldenJson.assertWritten(
                "member-children", GoldenJson.sorted(leader.children(full), "children"), leader.children(sparse));
        GoldenJson.assertWritten(
                "member-search", GoldenJson.sorted(leader.search(full), "matches"), leader.search(sparse));
        GoldenJson.assertWritten(
                "member-sizes",
                GoldenJson.sorted(leader.sizes(full), "largestZnodes"),
                GoldenJson.sorted(leader.sizes(sparse), "largestZnodes"));
        GoldenJson.assertWritten(
                "member-deletion",
                GoldenJson.sorted(leader.deletion(full), ""),
                GoldenJson.sorted(leader.deletion(sparse), ""));
    }
}
