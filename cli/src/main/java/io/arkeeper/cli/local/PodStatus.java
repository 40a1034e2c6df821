package io.arkeeper.cli.local;

import io.arkeeper.cli.ensemble.doctor.OutOfMemoryChecks;
import io.arkeeper.cli.ensemble.health.OutOfMemory;
import io.arkeeper.cli.local.pod.PodState;
import io.arkeeper.core.MemberExit;
import io.arkeeper.core.json.Json;
import io.arkeeper.core.json.JsonObject;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SequencedMap;

/**
 * What is known of a pod without asking its member.
 *
 * @param address where it listens
 * @param reason why it is in its state, one sentence without a full stop
 * @param restarts how often this pod's process was restarted
 * @param since when it entered its state
 * @param process the running process, if there is one
 * @param lastExit exit code of the last process that ended
 * @param lastMessage the last message of that process
 */
public record PodStatus(
        @Json(name = "name") String pod,
        String address,
        PodState state,
        @Json(orElse = "") String reason,
        @Json(orElse = "0") int restarts,
        Instant since,
        @Json(ifHas = "process") Optional<ProcessId> process,
        OptionalInt lastExit,
        @Json(name = "lastWords") Optional<String> lastMessage)
        implements JsonObject {

    public boolean isReady() {
        return state == PodState.READY;
    }

    /** @param raiseHeap how to give these members a larger heap */
    public static OutOfMemoryChecks outOfMemory(List<PodStatus> pods, String raiseHeap) {
        SequencedMap<String, OutOfMemory> byPod = new LinkedHashMap<>();
        pods.forEach(pod -> pod.outOfMemory().ifPresent(kind -> byPod.put(pod.pod(), kind)));
        return new OutOfMemoryChecks(byPod, raiseHeap);
    }

    public Optional<OutOfMemory> outOfMemory() {
        return OutOfMemory.of(lastExit.orElse(0), lastMessage.stream().toList());
    }

    /** The last exit, if the member chose it for a failure that a restart will not fix. */
    public Optional<MemberExit> permanentFailure() {
        return MemberExit.permanentFailure(lastExit.orElse(0))
                .filter(_ -> outOfMemory().isEmpty());
    }

    /** Either of these, in a few words. */
    public Optional<String> failure() {
        return outOfMemory()
                .map(OutOfMemory::summary)
                .or(() -> permanentFailure().map(MemberExit::summary));
    }

    /** That failure, with the member's last log message. */
    public Optional<String> failureSentence() {
        return failure()
                .map(summary -> "%s ended, %s (exit code %d): %s"
                        .formatted(pod, summary, lastExit.orElseThrow(), lastMessage.orElse("it logged nothing")));
    }
}
