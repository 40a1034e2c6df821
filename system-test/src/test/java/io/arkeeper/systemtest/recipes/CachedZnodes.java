package io.arkeeper.systemtest.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.api.transaction.CuratorOp;
import org.apache.curator.framework.recipes.cache.ChildData;
import org.apache.curator.framework.recipes.cache.CuratorCache;
import org.apache.curator.framework.recipes.cache.CuratorCacheListener;
import org.apache.curator.framework.recipes.cache.PathChildrenCache;
import org.apache.curator.framework.recipes.cache.PathChildrenCacheEvent;
import org.apache.curator.framework.recipes.cache.TreeCache;
import org.apache.curator.framework.recipes.cache.TreeCacheEvent;
import org.apache.zookeeper.CreateMode;

/** A writer changes, deletes and creates znodes of 100 bytes. The reader's cache has all of them when it is initialized, and follows. */
@SuppressWarnings("deprecation") // applications still use the older caches
public final class CachedZnodes implements Recipe {

    private static final int BYTES = 100;
    private static final int IN_A_FOLDER = 1_000;
    private static final int IN_A_MULTI = 100; // plain ZooKeeper keeps its last 500 transactions in the heap
    private static final int UPDATES = 50;

    public enum Kind {
        CURATOR_CACHE,
        TREE_CACHE,
        PATH_CHILDREN_CACHE
    }

    private record Cache(Function<String, Optional<ChildData>> lookUp, Closeable recipe) {}

    private final Kind kind;
    private final int znodes;
    private final CuratorFramework writer;
    private final CuratorFramework reader;
    private final List<String> existing = new ArrayList<>();
    private final Map<String, Optional<byte[]>> written = new HashMap<>(); // empty for a deleted znode
    private String root;
    private Cache opened = new Cache(_ -> Optional.empty(), () -> {});

    public CachedZnodes(Kind kind, int znodes, CuratorFramework writer, CuratorFramework reader) {
        this.kind = kind;
        this.znodes = znodes;
        this.writer = writer;
        this.reader = reader;
    }

    @Override
    public String name() {
        return "%s of %d znodes".formatted(kind, znodes);
    }

    @Override
    public void start(Random random) throws Exception {
        createZnodes(random);
        reader.getZookeeperClient().getZooKeeper().sync(root);
        CountDownLatch initialized = new CountDownLatch(1);
        opened = open(initialized);
        assertThat(initialized.await(DEADLINE.toSeconds(), TimeUnit.SECONDS))
                .as("initialized")
                .isTrue();
        assertCurrent("znodes that the cache lacks when it is initialized");
    }

    private void createZnodes(Random random) throws Exception {
        root = writer.create().withMode(CreateMode.PERSISTENT_SEQUENTIAL).forPath("/cached-");
        List<CuratorOp> multi = new ArrayList<>();
        for (int number = 0; number < znodes; number++) {
            if (kind != Kind.PATH_CHILDREN_CACHE && number % IN_A_FOLDER == 0) {
                multi.add(writer.transactionOp().create().forPath(folder(number)));
            }
            String path = folder(number) + "/n" + number;
            existing.add(path);
            multi.add(writer.transactionOp().create().forPath(path, newData(path, random)));
            if (multi.size() >= IN_A_MULTI || number == znodes - 1) {
                writer.transaction().forOperations(multi);
                multi.clear();
            }
        }
    }

    private String folder(int number) {
        return kind == Kind.PATH_CHILDREN_CACHE ? root : root + "/" + number / IN_A_FOLDER;
    }

    private byte[] newData(String path, Random random) {
        byte[] data = new byte[BYTES];
        random.nextBytes(data);
        written.put(path, Optional.of(data));
        return data;
    }

    private Cache open(CountDownLatch initialized) throws Exception {
        return switch (kind) {
            case CURATOR_CACHE -> {
                CuratorCache cache = CuratorCache.build(reader, root);
                cache.listenable()
                        .addListener(CuratorCacheListener.builder()
                                .forInitialized(initialized::countDown)
                                .build());
                cache.start();
                yield new Cache(cache::get, cache);
            }
            case TREE_CACHE -> {
                TreeCache cache = new TreeCache(reader, root);
                cache.getListenable().addListener((_, event) -> {
                    if (event.getType() == TreeCacheEvent.Type.INITIALIZED) {
                        initialized.countDown();
                    }
                });
                cache.start();
                yield new Cache(path -> Optional.ofNullable(cache.getCurrentData(path)), cache);
            }
            case PATH_CHILDREN_CACHE -> {
                PathChildrenCache cache = new PathChildrenCache(reader, root, true);
                cache.getListenable().addListener((_, event) -> {
                    if (event.getType() == PathChildrenCacheEvent.Type.INITIALIZED) {
                        initialized.countDown();
                    }
                });
                cache.start(PathChildrenCache.StartMode.POST_INITIALIZED_EVENT);
                yield new Cache(path -> Optional.ofNullable(cache.getCurrentData(path)), cache);
            }
        };
    }

    /** Curator repeats a write whose connection is lost, so each is idempotent. */
    @Override
    public void work(Random random) throws Exception {
        for (int update = 0; update < UPDATES; update++) {
            String path = existing.get(random.nextInt(znodes));
            writer.setData().forPath(path, newData(path, random));
        }
        int replaced = random.nextInt(znodes);
        String created = folder(replaced) + "/n" + written.size();
        String deleted = existing.set(replaced, created);
        writer.delete().quietly().forPath(deleted);
        written.put(deleted, Optional.empty());
        writer.create().orSetData().forPath(created, newData(created, random));

        Recipe.eventually().untilAsserted(() -> assertCurrent("stale znodes"));
    }

    private void assertCurrent(String what) {
        assertThat(staleZnodes()).as(what).isZero();
    }

    private long staleZnodes() {
        return written.entrySet().stream()
                .filter(znode -> !Arrays.equals(
                        znode.getValue().orElse(null),
                        opened.lookUp
                                .apply(znode.getKey())
                                .map(ChildData::getData)
                                .orElse(null)))
                .count();
    }

    /** A cache that is closed before its client removes each watch with a request of its own. */
    @Override
    public void close() throws IOException {
        reader.close();
        opened.recipe.close();
    }
}
