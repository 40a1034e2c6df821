package io.arkeeper.member.backup;

import io.arkeeper.member.backup.store.ObjectStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;

/** A target in memory that can refuse writes and deletions, as a bucket with other permissions does. */
final class FaultyStore implements ObjectStore {
    final NavigableMap<String, byte[]> files = new ConcurrentSkipListMap<>();
    final AtomicInteger znodesRead = new AtomicInteger();
    volatile boolean refusesWrites;
    volatile boolean refusesDeletions;

    @Override
    public void create(String name, ByteBuffer content) throws IOException {
        if (refusesWrites) {
            throw new IOException("writes are denied");
        }
        byte[] copy = new byte[content.remaining()];
        content.duplicate().get(copy);
        files.putIfAbsent(name, copy);
    }

    @Override
    public Optional<byte[]> read(String name) {
        znodesRead.addAndGet(name.contains("/znodes/") ? 1 : 0);
        return Optional.ofNullable(files.get(name));
    }

    @Override
    public List<String> list(String folder) {
        return files.subMap(folder, folder + Character.MAX_VALUE).keySet().stream()
                .map(name -> name.substring(folder.length()).split("/")[0])
                .distinct()
                .sorted()
                .toList();
    }

    @Override
    public void delete(String name) throws IOException {
        if (refusesDeletions) {
            throw new IOException("deletions are denied");
        }
        files.remove(name);
    }

    List<String> names(String part) {
        return files.keySet().stream().filter(name -> name.contains(part)).toList();
    }

    @Override
    public String toString() {
        return "the target";
    }
}
