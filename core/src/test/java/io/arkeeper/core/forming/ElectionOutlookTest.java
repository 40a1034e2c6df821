package io.arkeeper.core.forming;

import static io.arkeeper.core.disk.DiskContent.AWAITING_SYNC;
import static io.arkeeper.core.disk.DiskContent.DAMAGED;
import static io.arkeeper.core.disk.DiskContent.DATA;
import static io.arkeeper.core.disk.DiskContent.EMPTY;
import static io.arkeeper.core.disk.DiskContent.FORMING;
import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.core.Cause;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.Obstacle;
import io.arkeeper.core.disk.DiskContent;
import io.arkeeper.core.forming.PeerStatement.Answered;
import io.arkeeper.core.forming.PeerStatement.Silent;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ElectionOutlookTest {

    private final SortedMap<MemberId, PeerStatement> peers = new TreeMap<>();

    @Test
    void seesAnElectionUnderWay() {
        says(2, FORMING);
        isSilent(3);

        assertThat(outlook(DATA)).isEqualTo("looking for a leader: 2 of 3 voters are up, an election is under way");
    }

    @Test
    void waitsForVotersThatAreDown() {
        isSilent(2);

        assertThat(outlook(DATA))
                .isEqualTo("looking for a leader: 2 of 3 voters with data are needed, 1 is up;"
                        + " down: zk-1 (its name does not resolve), zk-2 (not asked yet)");
    }

    @Test
    void namesEmptiedDisksThatWaitForTheOthers() {
        isSilent(2);
        isSilent(3);

        assertThat(outlook(AWAITING_SYNC))
                .isEqualTo("looking for a leader: 2 of 3 voters with data are needed, 0 are up; empty volumes, which"
                        + " have no vote: zk-0;"
                        + " down: zk-1 (its name does not resolve), zk-2 (its name does not resolve)");
    }

    @Test
    void saysThatNoLeaderCanBeElectedOnceAMajorityOfVolumesIsEmpty() {
        says(2, AWAITING_SYNC);
        says(3, DATA);

        assertThat(outlook(EMPTY))
                .isEqualTo("no leader can be elected: 1 of 3 voters hold data and 2 are needed;"
                        + " the volumes of zk-0, zk-1 are empty and get no vote until they are synced."
                        + " Bring back a volume that holds data, or run 'arkeeper recover' to form the ensemble again"
                        + " from zk-2");
    }

    @Test
    void doesNotGiveUpTheDataOfAVoterThatIsDown() {
        says(2, AWAITING_SYNC);
        isSilent(3);

        assertThat(outlook(AWAITING_SYNC))
                .endsWith("or run 'arkeeper recover' to form the ensemble again from zk-2 (its name does not resolve)"
                        + " once it is up");
    }

    @Test
    void knowsOnlyTheBackupWhenAllDisksAreEmptied() {
        says(2, AWAITING_SYNC);
        says(3, EMPTY);

        assertThat(outlook(AWAITING_SYNC))
                .isEqualTo("no leader can be elected: 0 of 3 voters hold data and 2 are needed;"
                        + " the volumes of zk-0, zk-1, zk-2 are empty and get no vote until they are synced."
                        + " Bring back a volume that holds data, or restore the ensemble from a backup");
    }

    @Test
    void aDamagedVolumeHasNoVoteEither() {
        says(2, DAMAGED);
        says(3, AWAITING_SYNC);

        assertThat(outlook(DATA))
                .isEqualTo("no leader can be elected: 1 of 3 voters hold data and 2 are needed;"
                        + " the volumes of zk-2 are empty and get no vote until they are synced,"
                        + " the volumes of zk-1 are damaged."
                        + " Bring back a volume that holds data, or run 'arkeeper recover' to form the ensemble again"
                        + " from zk-0");
        says(3, DAMAGED);
        assertThat(outlook(DATA)).contains("are needed; the volumes of zk-1, zk-2 are damaged. Bring back");
        isSilent(3);
        assertThat(outlook(DATA))
                .isEqualTo("looking for a leader: 2 of 3 voters with data are needed, 1 is up; damaged volumes: zk-1;"
                        + " down: zk-2 (its name does not resolve)");
    }

    @Test
    void tellsProgramsWhetherWaitingHelps() {
        isSilent(2);
        isSilent(3);
        assertThat(explain(DATA).cause()).isEqualTo(Cause.VOTERS_DOWN);

        says(2, AWAITING_SYNC);
        assertThat(explain(DATA).cause()).isEqualTo(Cause.VOTERS_DOWN);

        says(3, AWAITING_SYNC);
        assertThat(explain(DATA).cause()).isEqualTo(Cause.DATA_LOST);

        says(3, DATA);
        assertThat(explain(DATA).cause()).isEqualTo(Cause.ELECTING);
    }

    private void says(int id, DiskContent content) {
        peers.put(new MemberId(id), new Answered(content, 3, Optional.empty(), false, Optional.empty()));
    }

    private void isSilent(int id) {
        peers.put(new MemberId(id), new Silent("its name does not resolve"));
    }

    private String outlook(DiskContent own) {
        return explain(own).sentence();
    }

    private Obstacle explain(DiskContent own) {
        return ElectionOutlook.explain(FormingFixture.topology(3).initialConfig(), new MemberId(1), own, peers);
    }
}
