package io.arkeeper.core.life;

import io.arkeeper.core.life.Life.Api;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Something that a user or a fault does to a release. */
record Event(Kind kind, Supplier<String> text, Consumer<Life> happen) {

    enum Kind {
        SCALE_BY_VALUES,
        SCALE_BY_KUBECTL,
        REINSTALL,
        RESTART,
        STOP_OR_START,
        ANSWER_LATE,
        EMPTY_VOLUME,
        OLD_VOLUME,
        API_DOWN,
        API_REFUSES
    }

    /** Each event of these kinds that can happen now. */
    static List<Event> possible(Life now, Set<Kind> kinds) {
        List<Event> events = new ArrayList<>();
        for (int size = 1; size <= now.pods.size(); size += 2) {
            addSize(now, size, events);
        }
        for (Pod pod : now.pods.subList(0, now.replicas)) {
            addPod(pod, events);
        }
        for (Api api : Api.values()) {
            if (api != now.api && (api == Api.ANSWERS || now.api == Api.ANSWERS)) {
                Kind kind = api == Api.REFUSES || now.api == Api.REFUSES ? Kind.API_REFUSES : Kind.API_DOWN;
                events.add(new Event(kind, () -> "the API server " + api, life -> life.api = api));
            }
        }
        events.removeIf(event -> !kinds.contains(event.kind()));
        return events;
    }

    private static void addSize(Life now, int size, List<Event> events) {
        if (size != now.servers || size != now.replicas) {
            events.add(new Event(Kind.SCALE_BY_VALUES, () -> "servers=" + size, life -> life.scaleByValues(size)));
        }
        if (size != now.replicas) {
            events.add(new Event(
                    Kind.SCALE_BY_KUBECTL, () -> "kubectl scale to " + size, life -> life.scaleByKubectl(size)));
        }
        events.add(new Event(Kind.REINSTALL, () -> "reinstall with servers=" + size, life -> life.reinstall(size)));
    }

    private static void addPod(Pod pod, List<Event> events) {
        int at = pod.ordinal;
        boolean isKeptDown = pod.isKeptDown;
        boolean isLate = pod.isLate;
        events.add(new Event(Kind.STOP_OR_START, () -> pod + (isKeptDown ? " returns" : " stops"), life -> {
            life.stop(life.pod(at));
            life.pod(at).isKeptDown = !isKeptDown;
        }));
        if (pod.runs()) {
            events.add(new Event(Kind.RESTART, () -> pod + " restarts", life -> life.stop(life.pod(at))));
        }
        events.add(new Event(
                Kind.ANSWER_LATE,
                () -> pod + (isLate ? " answers again" : " answers late"),
                life -> life.setLate(life.pod(at), !isLate)));
        if (!pod.volume.equals(Volume.NEW)) {
            events.add(new Event(
                    Kind.EMPTY_VOLUME,
                    () -> pod + " gets an empty volume",
                    life -> life.replaceVolume(life.pod(at), Volume.NEW)));
        }
        for (int copy = 0; copy < pod.earlier.size(); copy++) {
            int index = copy;
            if (!pod.earlier.get(index).equals(pod.volume)) {
                events.add(new Event(
                        Kind.OLD_VOLUME,
                        () -> pod + " gets copy " + (index + 1) + " of its volume",
                        life -> life.putBack(life.pod(at), index)));
            }
        }
    }
}
