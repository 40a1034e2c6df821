package io.arkeeper.core.life;

import io.arkeeper.core.life.Event.Kind;
import io.arkeeper.core.life.Members.Step;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Tries each history of a small world. Each method returns a shortest one that breaks a promise, with that promise last, or nothing.
 * From each state that it keeps, it also checks that all members serve again once the faults end.
 */
final class Search {

    private record Node(Life life, int eventsLeft, Node before, Supplier<String> step) {}

    private final Members members;
    private final Administrator administrator;
    private int states;

    Search(Rules rules) {
        members = new Members(rules);
        administrator = new Administrator(members);
    }

    int states() {
        return states;
    }

    /** Each sequence of so many events. Between two of them the members come to rest, and a client writes. */
    List<String> eachSequence(Life installed, Set<Kind> kinds, int events) {
        List<Node> level =
                List.of(new Node(installed, events, null, () -> "install with servers=" + installed.servers));
        Node tried = level.getFirst();
        try {
            rest(installed);
            while (!level.isEmpty()) {
                List<Node> next = new ArrayList<>();
                for (Node node : level) {
                    for (Event event : Event.possible(node.life(), kinds)) {
                        tried = new Node(node.life().copy(), node.eventsLeft() - 1, node, event.text());
                        event.happen().accept(tried.life());
                        rest(tried.life());
                        requireService(tried.life());
                        if (tried.eventsLeft() > 0) {
                            next.add(tried);
                        }
                    }
                }
                level = next;
            }
            return List.of();
        } catch (Violation violation) {
            return history(tried, violation);
        }
    }

    private void rest(Life life) {
        members.settle(life);
        life.pods.forEach(pod -> members.quorum().write(life, pod));
        members.settle(life);
        life.copyVolumes();
    }

    private void requireService(Life life) {
        states++;
        administrator.requireServiceAfterTheFaults(life.copy());
    }

    /** So many events, between any two steps of the members, which come in each order. */
    List<String> eachInterleaving(Life start, Set<Kind> kinds, int events) {
        Set<List<Object>> seen = new HashSet<>();
        ArrayDeque<Node> open = new ArrayDeque<>();
        open.add(new Node(start, events, null, () -> "install with servers=" + start.servers));
        Node tried = open.getFirst();
        try {
            while (!open.isEmpty()) {
                Node node = open.removeFirst();
                tried = node;
                requireService(node.life());
                for (Step step : members.steps()) {
                    for (Pod pod : node.life().pods) {
                        Life life = node.life().copy();
                        tried = new Node(life, node.eventsLeft(), node, () -> pod + " " + step.text());
                        if (step.take().test(life, life.pod(pod.ordinal)) && isNew(seen, tried)) {
                            open.add(tried);
                        }
                    }
                }
                for (Event event : node.eventsLeft() > 0 ? Event.possible(node.life(), kinds) : List.<Event>of()) {
                    tried = new Node(node.life().copy(), node.eventsLeft() - 1, node, event.text());
                    event.happen().accept(tried.life());
                    if (isNew(seen, tried)) {
                        open.add(tried);
                    }
                }
            }
            return List.of();
        } catch (Violation violation) {
            return history(tried, violation);
        }
    }

    private static boolean isNew(Set<List<Object>> seen, Node node) {
        return seen.add(List.of(node.life().state(), node.eventsLeft()));
    }

    private static List<String> history(Node last, Violation violation) {
        List<String> history = new ArrayList<>(List.of(violation.getMessage()));
        for (Node node = last; node != null; node = node.before()) {
            history.addFirst(node.step().get());
        }
        return history;
    }
}
