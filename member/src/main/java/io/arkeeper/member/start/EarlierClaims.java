package io.arkeeper.member.start;

import io.arkeeper.core.Cause;
import io.arkeeper.core.Obstacle;
import io.arkeeper.core.disk.DiskContent;
import io.arkeeper.core.disk.DiskFinding;
import io.arkeeper.member.kubernetes.ClaimReader;
import io.arkeeper.member.kubernetes.ClaimReader.Claim;
import io.arkeeper.member.status.MemberContext;
import io.arkeeper.member.status.MemberState;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a member from forming an empty ensemble beside the PVCs of another chart's ZooKeeper. The chart's template {@code
 * zookeeper.earlierClaims} has the same rules, but Argo CD renders without {@code lookup}.
 *
 * <p>Only PVCs that the member has seen make it wait. A request without a response neither begins nor ends the wait.
 */
public final class EarlierClaims {

    private static final Logger LOG = LoggerFactory.getLogger(EarlierClaims.class);

    private static final String FILE = "earlier-claims.properties"; // a key of the ConfigMap, unless startEmpty is set
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);
    private static final List<String> OF_ZOOKEEPER = List.of("app.kubernetes.io/component=zookeeper", "app=zookeeper");
    private static final List<String> RELEASE_LABELS = List.of("app.kubernetes.io/instance", "release");
    private static final Pattern DATA_CLAIM = Pattern.compile("data-(?!log-).+-[0-9]+");

    private final MemberContext context;
    private final ClaimReader claims;
    private SortedSet<String> seen = new TreeSet<>();

    public EarlierClaims(MemberContext context, ClaimReader claims) {
        this.context = context;
        this.claims = claims;
    }

    /**
     * Whether the member must not begin to form an ensemble yet. It has then reported why, and paused; ask again.
     *
     * <p>A member that has begun does not look again. No leader is elected until all voters have begun, so one that waits
     * is enough.
     */
    boolean delayForming(DiskFinding own) {
        if (own.content() == DiskContent.FORMING) {
            return false;
        }
        look();
        if (seen.isEmpty()) {
            return false;
        }
        context.status().enter(MemberState.ASKING_PEERS, new Obstacle(Cause.EARLIER_DATA, message()));
        context.stop().pause(POLL_INTERVAL);
        return true;
    }

    private void look() {
        SortedSet<String> found = new TreeSet<>();
        try (Reader file = Files.newBufferedReader(context.settings().config().resolve(FILE))) {
            Properties wanted = new Properties();
            wanted.load(file);
            if (wanted.get("claim") instanceof String name && claims.exists(name)) {
                found.add(name);
            }
            if (wanted.get("release") instanceof String release) {
                for (String selector : OF_ZOOKEEPER) {
                    claims.labelled(selector).stream()
                            .filter(claim -> holdsDataOf(release, claim))
                            .forEach(claim -> found.add(claim.name()));
                }
            }
        } catch (NoSuchFileException _) {
            LOG.debug("does not look for PVCs of another chart: the ConfigMap has no {}", FILE);
        } catch (IOException e) {
            LOG.info("cannot look for PVCs of another chart: {}", e.getMessage());
            found.addAll(seen);
        }
        seen = found;
    }

    private static boolean holdsDataOf(String release, Claim claim) {
        return DATA_CLAIM.matcher(claim.name()).matches()
                && RELEASE_LABELS.stream().map(claim.labels()::get).anyMatch(release::equals);
    }

    private String message() {
        return ("a ZooKeeper of another chart has left PVCs (%s), and a new ensemble would start without their data;"
                        + " move the data with 'arkeeper adopt %s' as in docs/migrate.md#members-wait-beside-old-pvcs,"
                        + " or set startEmpty to true")
                .formatted(String.join(", ", seen), seen.first().replaceFirst("^data-(.+)-[0-9]+$", "$1"));
    }
}
