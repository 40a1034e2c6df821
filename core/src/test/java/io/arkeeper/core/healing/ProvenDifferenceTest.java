package io.arkeeper.core.healing;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.json.Tree;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Each word is a member's tree: a letter for its data, and a digit for its ACLs. A member of 0.6.0 has no digit, and one that
 * is down is a dash. The first members vote.
 */
final class ProvenDifferenceTest {

    private static final String ZXID = "0x100000004";
    private static final MemberId FIRST = MemberId.ofOrdinal(0);

    @ParameterizedTest
    @CsvSource({
        "3, a1 a1 a1, ''",
        "3, b1 a1 a1, 0",
        "3, a1 a2 a1, 1",
        "3, a1 b1 c1, ''",
        "3, a1 a2 a3, ''",
        "3, b1 a1 -, ''",
        "3, a1 a a, ''",
        "3, a1 a1 a, ''",
        "3, a2 a1 a, ''",
        "3, b1 a a, ''",
        "5, b1 b1 a1 a1 a1, 0 1",
        "5, b1 b1 a1 a1 -, ''",
        "5, a2 a1 a1 a1 a, 0",
        "1, a1, ''",
        "1, a1 b1 b1, 1 2",
        "3, b1 a1 - a1 a1, ''",
        "3, b1 a1 a1 b1 b1, 0 3 4"
    })
    void onlyAQuorumOfVotersProvesThatAMemberDiffers(int voters, String trees, String refusing) {
        Members members = new Members(voters, List.of(trees.split(" ")));

        assertThat(members.peers().keySet().stream()
                        .filter(id -> members.comparison(id)
                                .flatMap(found -> ProvenDifference.of(id, found, members.config(), 0))
                                .isPresent())
                        .map(id -> String.valueOf(id.value() - 1))
                        .collect(Collectors.joining(" ")))
                .isEqualTo(refusing);
    }

    @Test
    void aProofEndsIfNoComparisonRenewsIt_orIfTheAgreeingVotersAreRemoved() {
        List<String> trees = List.of("b1", "a1", "a1");
        Members three = new Members(3, trees);
        ProvenDifference proof = ProvenDifference.of(
                        FIRST, three.comparison(FIRST).orElseThrow(), three.config(), Long.MAX_VALUE)
                .orElseThrow();
        long end = proof.nanos() + ProvenDifference.VALID_FOR.toNanos();

        assertThat(proof.holdsAt(end - 1, three.config())).isTrue();
        assertThat(proof.holdsAt(end, three.config())).isFalse();
        assertThat(proof.holdsAt(end - 1, new Members(1, trees).config())).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"3, b1 a1 a1, true", "3, b2 a1 a1, true", "3, a2 a1 a1, false", "5, b1 a2 a1 a1 a1, false"})
    void aDifferenceInAclsStartsNoResync(int voters, String trees, boolean resyncs) {
        Members members = new Members(voters, List.of(trees.split(" ")));
        TreeGroups found = members.comparison(FIRST).orElseThrow();

        assertThat(members.seenBy(FIRST)
                        .afterDifference(found, new Lineage("own", found.lineages()))
                        .yes())
                .isEqualTo(resyncs);
    }

    @ParameterizedTest
    @CsvSource({"- a1 a1, true", "- a2 a1, false"})
    void aDamagedMemberWaitsUntilAQuorumConfirmsTheLeadersAcls(String trees, boolean resyncs) {
        assertThat(new Members(3, List.of(trees.split(" ")))
                        .seenBy(FIRST)
                        .afterDamage()
                        .yes())
                .isEqualTo(resyncs);
    }

    @Test
    void aReportWithoutTheSumOverAclsIsComparedByItsData() {
        TreeDigests without = Tree.strict(Map.of("lineage", "x", "epoch", 1, "byZxid", Map.of(ZXID, "a")))
                .as(TreeDigests.class);
        Members members = new Members(3, List.of("a1", "a1", "a1"));

        TreeGroups found = TreeGroups.of(
                        FIRST,
                        "0.7.0",
                        without,
                        members.config().voters(),
                        members.seenBy(FIRST).peers())
                .orElseThrow();

        assertThat(found.allAgree(members.config().voters())).isTrue();
    }

    /** The last voter leads. */
    private record Members(int voters, List<String> trees) {

        EnsembleConfig config() {
            return EnsembleConfig.parse(
                    1,
                    IntStream.rangeClosed(1, trees.size())
                            .mapToObj(id -> "server.%d=zk-%<d:2888:3888:%s;0.0.0.0:2181"
                                    .formatted(id, id <= voters ? "participant" : "observer"))
                            .collect(Collectors.joining("\n")));
        }

        Map<MemberId, Peer> peers() {
            Map<MemberId, Peer> peers = new TreeMap<>();
            for (int ordinal = 0; ordinal < trees.size(); ordinal++) {
                if (!trees.get(ordinal).equals("-")) {
                    peers.put(MemberId.ofOrdinal(ordinal), peer(trees.get(ordinal)));
                }
            }
            return peers;
        }

        private Peer peer(String tree) {
            boolean isOld = tree.length() == 1;
            TreeDigests digests =
                    new TreeDigests("x", 1, Map.of(ZXID, tree.substring(0, 1)), isOld ? Map.of() : Map.of(ZXID, tree));
            return new Peer(
                    Optional.of(new MemberId(voters)),
                    Optional.of(config()),
                    Optional.empty(),
                    false,
                    isOld ? "0.6.0" : "0.7.0",
                    Optional.of(digests),
                    0);
        }

        SelfResync seenBy(MemberId self) {
            Map<MemberId, Peer> others = peers();
            others.remove(self);
            return new SelfResync(self, Optional.empty(), others);
        }

        Optional<TreeGroups> comparison(MemberId self) {
            Peer own = peer(trees.get(self.value() - 1));
            return TreeGroups.of(
                    self,
                    own.version(),
                    own.digests().orElseThrow(),
                    config().voters(),
                    seenBy(self).peers());
        }
    }
}
