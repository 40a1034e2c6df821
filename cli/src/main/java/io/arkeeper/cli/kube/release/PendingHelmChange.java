package io.arkeeper.cli.kube.release;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Waits for a change of a release that started a moment ago: another user may have started it, so it must not be
 * undone.
 *
 * @param onWait is called once, with the change that this waits for
 */
public record PendingHelmChange(
        Supplier<Optional<HelmRelease>> release, InstantSource clock, Pause pause, Consumer<HelmRelease> onWait) {

    // usually one or two: a change does not wait for pods
    static final Duration CHANGE_DURATION = Duration.ofSeconds(10);
    // the start of a change is recorded by the clock of the machine that made it
    static final Duration CLOCKS_DIFFER = Duration.ofMinutes(15);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    /** Waits for a duration. */
    public interface Pause {
        void of(Duration duration) throws InterruptedException;
    }

    /** The release after other changes have finished. If it is still pending, a change was interrupted. */
    public Optional<HelmRelease> await() throws InterruptedException {
        Instant deadline = clock.instant().plus(CHANGE_DURATION);
        boolean reported = false;
        while (true) {
            Optional<HelmRelease> now = release.get();
            boolean isBeingChanged = now.filter(HelmRelease::isPending)
                    .map(pending -> pending.changedAt().plus(CLOCKS_DIFFER))
                    .filter(clock.instant()::isBefore)
                    .isPresent();
            if (!isBeingChanged || !clock.instant().isBefore(deadline)) {
                return now;
            }
            if (!reported) {
                onWait.accept(now.orElseThrow());
                reported = true;
            }
            pause.of(POLL_INTERVAL);
        }
    }
}
