package io.arkeeper.member.backup.store;

import java.io.IOException;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/** Holds one page of names, and asks for the next only when that is used up. */
final class PagedListing implements Listing {

    /** @param names sorted; there may be none although a page follows */
    record Page(List<String> names, Optional<Source> next) {}

    interface Source {
        Page fetch() throws IOException;
    }

    private final String after;
    private Iterator<String> names = Collections.emptyIterator();
    private Optional<Source> more;

    /** @param after this name and earlier ones are left out, also if a page has them */
    PagedListing(String after, Source first) {
        this.after = after;
        this.more = Optional.of(first);
    }

    @Override
    public Optional<String> next() throws IOException {
        while (!names.hasNext() && more.isPresent()) {
            Page page = more.get().fetch();
            names = page.names().stream()
                    .filter(name -> name.compareTo(after) > 0)
                    .iterator();
            more = page.next();
        }
        return names.hasNext() ? Optional.of(names.next()) : Optional.empty();
    }
}
