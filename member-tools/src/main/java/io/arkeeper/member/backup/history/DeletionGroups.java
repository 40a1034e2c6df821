package io.arkeeper.member.backup.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiPredicate;

/**
 * Joins deletions into groups, from the newest back: only a later deletion shows that a folder was being deleted, or
 * that a session is a queue's consumer. Its memory does not depend on the length of the log.
 */
final class DeletionGroups {
    /** The oldest first. */
    static final Comparator<DeletionGroup> BY_END = Comparator.comparingInt(DeletionGroup::timeline)
            .thenComparingLong(group -> group.last().zxid());

    private static final int MAX_UNJOINED = 20_000;
    private static final int MAX_GROUPS = 10_000;
    private static final int MAX_OPEN = 100; // each deletion is compared with that many groups
    private static final Comparator<DeletionGroup> BY_IMPORTANCE = Comparator.comparing(DeletionGroup::isIncident)
            .thenComparing(group -> !group.isRoutine())
            .thenComparing(group -> group.znodes() > 1);

    private List<DeletionGroup> groups = new ArrayList<>();
    private int unjoined;

    /** In the order of the log. */
    void add(DeletionGroup single) {
        groups.add(single);
        if (++unjoined == MAX_UNJOINED) {
            join();
        }
    }

    /** Joins the last deletions too. */
    void complete() {
        if (unjoined > 0) {
            join();
        }
    }

    List<DeletionGroup> newestFirst() {
        return List.copyOf(groups.reversed());
    }

    private void join() {
        unjoined = 0;
        join((later, earlier) -> later.losesNothingWith(earlier) && later.isRelatedTo(earlier, false));
        int count;
        do { // a group that has grown can reach one that it has passed
            count = groups.size();
            join((later, earlier) -> later.isRelatedTo(earlier, true)
                    && (later.losesNothingWith(earlier) || later.losesLittleWith(earlier)));
        } while (groups.size() < count);
        if (groups.size() > MAX_GROUPS) {
            groups.sort(BY_IMPORTANCE.thenComparing(group -> group.wanted() > 0).thenComparing(BY_END));
            groups.subList(0, groups.size() - MAX_GROUPS).clear();
            groups.sort(BY_END);
        }
    }

    private void join(BiPredicate<DeletionGroup, DeletionGroup> belongTogether) {
        List<DeletionGroup> joined = new ArrayList<>();
        List<DeletionGroup> open = new ArrayList<>();
        for (DeletionGroup earlier : groups.reversed()) {
            open.removeIf(later -> later.isOutOfReachOf(earlier));
            open.stream()
                    .filter(later -> belongTogether.test(later, earlier))
                    .max(Comparator.comparingLong(DeletionGroup::znodes))
                    .ifPresentOrElse(later -> later.absorb(earlier), () -> {
                        if (open.size() == MAX_OPEN) {
                            open.remove(open.stream().min(BY_IMPORTANCE).orElseThrow());
                        }
                        open.add(earlier);
                        joined.add(earlier);
                    });
        }
        groups = new ArrayList<>(joined.reversed());
    }
}
