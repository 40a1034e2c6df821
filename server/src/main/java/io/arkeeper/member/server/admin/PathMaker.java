package io.arkeeper.member.server.admin;

import io.arkeeper.core.chroot.Chroot;
import io.arkeeper.core.chroot.Grant;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;

/** Creates paths through the leader's own client port; existing paths stay as they are. */
public final class PathMaker {

    private static final Map<Character, Integer> PERMISSIONS =
            Map.of('c', Perms.CREATE, 'd', Perms.DELETE, 'r', Perms.READ, 'w', Perms.WRITE, 'a', Perms.ADMIN);

    private static final int AS_MADE = 0; // version of an ACL that was never changed

    private final LocalAdminSession port;

    /** @param clients where the leader listens for clients */
    public PathMaker(InetSocketAddress clients) {
        this.port = new LocalAdminSession(clients);
    }

    /**
     * @return what was done, as text
     * @throws RefusedRequest if ZooKeeper refuses one; those before it have been created
     */
    public List<String> create(List<Chroot> chroots) throws RefusedRequest, InterruptedException {
        if (chroots.isEmpty()) {
            return List.of();
        }
        List<String> created = new ArrayList<>();
        try (ZooKeeper client = port.open()) {
            for (Chroot chroot : chroots) {
                for (String path : chroot.steps()) {
                    if (path.equals(Chroot.ROOT) && own(client, chroot.acl())) {
                        created.add("the ACL of / is " + chroot.acl());
                    } else if (!path.equals(Chroot.ROOT)
                            && create(
                                    client,
                                    path,
                                    chroot.acl().stream().map(PathMaker::acl).toList())) {
                        created.add("created " + path);
                    }
                }
            }
            return List.copyOf(created);
        } catch (IOException e) {
            throw new RefusedRequest("%s cannot be reached: %s".formatted(port, e.getMessage()), e);
        }
    }

    /**
     * Creates znodes with the ACL of their parent, so that they are no more open than that. All clients may read them, because
     * ZooKeeper asks for that permission to tell that a znode exists.
     *
     * @param paths each after its parent
     * @return what was done, as text
     */
    public List<String> createParents(List<String> paths) throws RefusedRequest, InterruptedException {
        if (paths.isEmpty()) {
            return List.of();
        }
        List<String> created = new ArrayList<>();
        try (ZooKeeper client = port.open()) {
            for (String path : paths) {
                List<ACL> acl =
                        new ArrayList<>(client.getACL(path.substring(0, Math.max(1, path.lastIndexOf('/'))), null));
                if (acl.stream()
                        .noneMatch(entry -> entry.getId().equals(ZooDefs.Ids.ANYONE_ID_UNSAFE)
                                && (entry.getPerms() & Perms.READ) != 0)) {
                    acl.addAll(ZooDefs.Ids.READ_ACL_UNSAFE);
                }
                if (create(client, path, acl)) {
                    created.add("created " + path);
                }
            }
            return List.copyOf(created);
        } catch (KeeperException | IOException e) {
            throw new RefusedRequest("%s cannot be created: %s".formatted(paths, e.getMessage()), e);
        }
    }

    private static boolean create(ZooKeeper client, String path, List<ACL> acl)
            throws RefusedRequest, InterruptedException {
        try {
            client.create(path, new byte[0], new ArrayList<>(acl), CreateMode.PERSISTENT);
            return true;
        } catch (KeeperException.NodeExistsException e) {
            return false;
        } catch (KeeperException e) {
            throw new RefusedRequest(
                    "ZooKeeper refuses %s with the schemes %s: %s"
                            .formatted(
                                    path,
                                    acl.stream()
                                            .map(entry -> entry.getId().getScheme())
                                            .toList(),
                                    e.getMessage()),
                    e);
        }
    }

    /** Gives a znode these data, and creates it if it is missing. Its ACL allows no change. */
    public void store(String path, byte[] data) throws RefusedRequest, InterruptedException {
        try (ZooKeeper client = port.open()) {
            if (client.exists(path, false) == null) {
                client.create(path, data, ZooDefs.Ids.READ_ACL_UNSAFE, CreateMode.PERSISTENT);
            } else {
                client.setData(path, data, -1);
            }
        } catch (KeeperException e) {
            throw new RefusedRequest("ZooKeeper refuses %s: %s".formatted(path, e.getMessage()), e);
        } catch (IOException e) {
            throw new RefusedRequest("%s cannot be reached: %s".formatted(port, e.getMessage()), e);
        }
    }

    /** Sets the root's ACL if it was never changed since the database was created. */
    private static boolean own(ZooKeeper client, List<Grant> acl) throws RefusedRequest, InterruptedException {
        try {
            client.setACL(Chroot.ROOT, acl.stream().map(PathMaker::acl).toList(), AS_MADE);
            return true;
        } catch (KeeperException.BadVersionException e) {
            return false;
        } catch (KeeperException e) {
            throw new RefusedRequest("ZooKeeper refuses / with %s: %s".formatted(acl, e.getMessage()), e);
        }
    }

    private static ACL acl(Grant grant) {
        int permissions = grant.permissions()
                .chars()
                .map(letter -> PERMISSIONS.get((char) letter))
                .reduce(0, (a, b) -> a | b);
        return new ACL(permissions, new Id(grant.scheme(), grant.id()));
    }
}
