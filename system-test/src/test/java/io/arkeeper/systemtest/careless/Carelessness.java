package io.arkeeper.systemtest.careless;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arkeeper.testing.SessionSocket;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import javax.net.SocketFactory;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;

/** The ways in which a {@link CarelessClient} takes the heap of members. */
public enum Carelessness {
    SMALL_ZNODES(Code.BADARGUMENTS, Code.OK) {
        @Override
        Code grow(CarelessClient client) throws InterruptedException {
            return inFolders(client, 500, 8);
        }
    },
    LARGE_ZNODES(Code.BADARGUMENTS, Code.OK) {
        @Override
        Code grow(CarelessClient client) throws InterruptedException {
            return client.multis(
                    client.tooMany(LARGE),
                    1,
                    100,
                    number -> create(
                            client.folder() + "/" + number,
                            client.data(client.random().nextInt(10_000, 2 * LARGE))));
        }

        @Override
        Code use(CarelessClient client) throws KeeperException, InterruptedException {
            for (String name : client.session().getChildren(client.folder(), false)) {
                client.session().getData(client.folder() + "/" + name, false, null);
            }
            return Code.OK;
        }
    },
    REWRITES(Code.OK, Code.OK) {
        @Override
        Code grow(CarelessClient client) throws KeeperException, InterruptedException {
            return oneLargeZnode(client);
        }

        @Override
        Code use(CarelessClient client) throws InterruptedException {
            return rewrite(client, 1);
        }
    },
    PIPELINED_REWRITES(Code.OK, Code.OK) {
        @Override
        Code grow(CarelessClient client) throws KeeperException, InterruptedException {
            return oneLargeZnode(client);
        }

        @Override
        Code use(CarelessClient client) throws InterruptedException {
            return rewrite(client, 300);
        }
    },
    LONG_LIST(Code.BADARGUMENTS, Code.OK) {
        @Override
        Code grow(CarelessClient client) throws InterruptedException {
            String prefix = client.folder() + "/" + anyName(client);
            return client.multis(client.tooMany(SMALL), 500, 8, number -> create(prefix + number, null));
        }

        // Each change of the list keeps members from answering out of their cache.
        @Override
        Code use(CarelessClient client) throws KeeperException, InterruptedException {
            List<String> names = client.session().getChildren(client.folder(), false);
            for (String name : names.subList(0, Math.min(10, names.size()))) {
                client.session().delete(client.folder() + "/" + name, -1);
                client.session().getChildren(client.folder(), true, null);
            }
            return Code.OK;
        }
    },
    WATCHES(Code.CONNECTIONLOSS, Code.OK) {
        @Override
        Code grow(CarelessClient client) throws InterruptedException {
            String prefix = client.folder() + "/" + anyName(client).repeat(4);
            return CarelessClient.pipeline(
                    client.tooMany(SMALL),
                    1000,
                    (number, answered) -> client.session()
                            .exists(
                                    prefix + number,
                                    true,
                                    (code, _, _, _) -> answered.accept(code == Code.NONODE.intValue() ? 0 : code),
                                    null));
        }
    },
    EPHEMERALS(Code.BADARGUMENTS, Code.OK) {
        @Override
        Code grow(CarelessClient client) throws InterruptedException {
            String prefix = client.folder() + "/" + anyName(client);
            return client.multis(
                    client.tooMany(SMALL),
                    100,
                    8,
                    number -> Op.create(prefix + number, null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL));
        }

        @Override
        Code use(CarelessClient client) throws KeeperException, InterruptedException, IOException {
            client.session().close();
            try (ZooKeeper other = client.port().connect()) {
                other.sync("/");
                return other.getAllChildrenNumber(client.folder()) == 0 ? Code.OK : Code.NOTEMPTY;
            }
        }
    },
    /** It opens a session for each request, and closes only the connection. */
    SESSIONS(Code.OK, Code.OK) {
        @Override
        Code use(CarelessClient client) throws IOException {
            SocketFactory sockets = client.port().sockets();
            for (int i = 0; i < 1000; i++) {
                try (SessionSocket session = client.port().session(sockets)) {
                    session.ask(client.folder());
                }
            }
            return Code.OK;
        }
    },
    /** It logs in before each request, each time with another password. */
    LOGINS(Code.OK, Code.AUTHFAILED) {
        @Override
        Code use(CarelessClient client) throws InterruptedException {
            String user = anyName(client).repeat(100);
            Code code = client.multis(client.tooMany(user.length()), 1, 1, number -> {
                client.session().addAuthInfo("digest", (user + ":" + number).getBytes(UTF_8));
                return Op.setData(client.folder(), null, -1);
            });
            return client.session().getState() == ZooKeeper.States.AUTH_FAILED ? Code.AUTHFAILED : code;
        }
    },
    /** Each of its znodes has a long ACL of its own. */
    ACLS(Code.BADARGUMENTS, Code.OK) {
        @Override
        Code grow(CarelessClient client) throws InterruptedException {
            return client.multis(client.tooMany(20_000), 1, 100, number -> {
                List<ACL> acl = new ArrayList<>(Ids.OPEN_ACL_UNSAFE);
                for (int i = client.random().nextInt(400); i > 0; i--) {
                    acl.add(new ACL(Perms.READ, new Id("digest", "user" + number + "-" + i + ":" + anyName(client))));
                }
                return Op.create(client.folder() + "/" + number, null, acl, CreateMode.PERSISTENT);
            });
        }
    },
    /** Its requests have nearly 1 MiB of small operations. */
    LARGE_MULTI(Code.BADARGUMENTS, Code.OK) {
        @Override
        Code grow(CarelessClient client) throws InterruptedException {
            return inFolders(client, 12_000, 20);
        }

        @Override
        Code use(CarelessClient client) throws InterruptedException {
            return client.multis(10 * 25_000, 25_000, 10, _ -> Op.setData(client.folder(), null, -1));
        }
    },
    /** It asks for a large znode again and again, and reads no answer. */
    NEVER_READS(Code.OK, Code.CONNECTIONLOSS) {
        @Override
        Code grow(CarelessClient client) throws KeeperException, InterruptedException {
            return oneLargeZnode(client);
        }

        // Each rewrite keeps members from sharing one answer out of their cache.
        @Override
        Code use(CarelessClient client) throws KeeperException, InterruptedException, IOException {
            byte[] data = client.data(LARGE);
            try (SessionSocket reader = client.port().session(client.port().sockets())) {
                for (int xid = 1; xid <= client.tooMany(LARGE); xid++) {
                    client.session().setData(client.folder(), data, -1);
                    try {
                        reader.getData(xid, client.folder());
                    } catch (IOException e) {
                        return Code.CONNECTIONLOSS;
                    }
                }
            }
            return Code.OK;
        }
    };

    private static final int SMALL = 200; // bytes of heap that a znode or a watch takes, roughly
    private static final int LARGE = 500_000;

    private final Code ofGrowth;
    private final Code ofUse;

    Carelessness(Code ofGrowth, Code ofUse) {
        this.ofGrowth = ofGrowth;
        this.ofUse = ofUse;
    }

    /** What {@link CarelessClient#grow} returns while members keep their limits. */
    public Code ofGrowth() {
        return ofGrowth;
    }

    /** The same for {@link CarelessClient#use}. */
    public Code ofUse() {
        return ofUse;
    }

    public String root() {
        return "/" + name().toLowerCase(Locale.ROOT);
    }

    Code grow(CarelessClient client) throws KeeperException, InterruptedException {
        return Code.OK;
    }

    Code use(CarelessClient client) throws KeeperException, InterruptedException, IOException {
        return Code.OK;
    }

    private static Op create(String path, byte[] data) {
        return Op.create(path, data, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    private static String anyName(CarelessClient client) {
        return "n".repeat(client.random().nextInt(10, 60));
    }

    /** Each request makes a folder with its children. */
    private static Code inFolders(CarelessClient client, int size, int underWay) throws InterruptedException {
        return client.multis(client.tooMany(SMALL), size, underWay, number -> {
            String folder = client.folder() + number / size;
            return create(
                    number % size == 0 ? folder : folder + "/" + number % size,
                    client.data(client.random().nextInt(20)));
        });
    }

    private static Code oneLargeZnode(CarelessClient client) throws KeeperException, InterruptedException {
        client.session().setData(client.folder(), client.data(LARGE), -1);
        return Code.OK;
    }

    private static Code rewrite(CarelessClient client, int underWay) throws InterruptedException {
        byte[] data = client.data(LARGE);
        return CarelessClient.pipeline(
                client.tooMany(LARGE),
                underWay,
                (_, answered) -> client.session()
                        .setData(client.folder(), data, -1, (code, _, _, _) -> answered.accept(code), null));
    }
}
