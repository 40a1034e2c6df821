package io.arkeeper.systemtest.applications;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.core.application.Applications;
import io.arkeeper.systemtest.applications.Attempt.Kind;
import io.arkeeper.testing.SessionSocket;
import io.arkeeper.testing.SessionSocket.Answer;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.proto.DeleteRequest;
import org.apache.zookeeper.proto.GetACLRequest;
import org.apache.zookeeper.proto.GetChildrenRequest;
import org.apache.zookeeper.proto.GetChildrenResponse;
import org.apache.zookeeper.proto.GetDataRequest;
import org.apache.zookeeper.proto.SetDataRequest;

/** The znodes of some applications and of a client that belongs to none, all with open ACLs, and what the others try with them. */
public final class SharedTree {

    private static final Answer REFUSED = new Answer(Code.NOAUTH, "");

    private final Random random;
    private final List<Client> applications;
    private final Client stranger;
    private final String existing;
    private final String missing;

    /** @param random gives the names of the znodes and the order of the attempts */
    public SharedTree(Random random, List<Client> applications, Client stranger) {
        this.random = random;
        this.applications = applications;
        this.stranger = stranger;
        this.existing = name();
        this.missing = name();
    }

    private String name() {
        return "/%016x".formatted(random.nextLong());
    }

    private List<Client> owners() {
        List<Client> owners = new ArrayList<>(applications);
        owners.add(stranger);
        return owners;
    }

    public static Code create(SessionSocket session, String path) throws IOException {
        return session.ask(OpCode.create, Attempt.create(path, path.getBytes(UTF_8), CreateMode.PERSISTENT))
                .code();
    }

    public void fill(String member) throws IOException {
        for (Client owner : owners()) {
            try (SessionSocket session = owner.connect(member)) {
                assertThat(create(session, owner.home())).isIn(Code.OK, Code.NODEEXISTS);
                assertThat(create(session, owner.home() + existing)).isEqualTo(Code.OK);
            }
        }
    }

    /** Each owner causes each type of event in its path. Returns the znodes that it created and deleted. */
    public List<String> change(String member) throws IOException {
        List<String> changed = new ArrayList<>();
        for (Client owner : owners()) {
            try (SessionSocket session = owner.connect(member)) {
                String path = owner.home() + missing;
                assertThat(List.of(
                                create(session, path),
                                session.ask(OpCode.setData, new SetDataRequest(path, new byte[1], -1))
                                        .code(),
                                session.ask(OpCode.delete, new DeleteRequest(path, -1))
                                        .code()))
                        .containsOnly(Code.OK);
                changed.add(path);
            }
        }
        return changed;
    }

    /** The paths to watch for all events of {@link #change}. */
    public List<String> watched() {
        List<String> paths = new ArrayList<>(List.of("/"));
        owners().forEach(owner -> paths.addAll(List.of(owner.home(), owner.home() + existing, owner.home() + missing)));
        return paths;
    }

    /** The data, ACL and stat of each znode at a member, as its owner reads them. */
    public Map<String, List<Answer>> content(String member) throws IOException {
        Map<String, List<Answer>> content = new TreeMap<>();
        for (Client owner : owners()) {
            try (SessionSocket session = owner.connect(member)) {
                session.sync();
                read(session, owner.home(), content);
                if (owner.equals(stranger)) {
                    read(session, "/zookeeper/quota", content);
                    content.put("/", List.of(session.ask(OpCode.getACL, new GetACLRequest("/"))));
                }
            }
        }
        return content;
    }

    private static void read(SessionSocket session, String path, Map<String, List<Answer>> content) throws IOException {
        content.put(
                path,
                List.of(
                        session.ask(OpCode.getData, new GetDataRequest(path, false)),
                        session.ask(OpCode.getACL, new GetACLRequest(path))));
        for (String child : session.ask(OpCode.getChildren, new GetChildrenRequest(path, false))
                .as(new GetChildrenResponse())
                .getChildren()) {
            read(session, path + "/" + child, content);
        }
    }

    /** Shows that the requests are well formed: in its own path, a client's request is neither refused nor unreadable. */
    public void assertAllowedAtHome(Client client, String member) throws IOException {
        try (SessionSocket session = client.connect(member)) {
            for (Attempt attempt : Attempt.all(client.home())) {
                if (attempt.kind() == Kind.READ || attempt.kind() == Kind.CHANGE) {
                    String path = client.home() + name();
                    create(session, path);
                    assertThat(session.ask(attempt.type(), attempt.request().apply(path))
                                    .code())
                            .as("%s of %s in its own path", attempt.name(), client.name())
                            .isIn(Code.OK, Code.NODEEXISTS, Code.NOWATCHER);
                    session.ask(OpCode.delete, new DeleteRequest(path, -1));
                }
            }
        }
    }

    /**
     * Tries each request for the paths of the others, and for the znodes that only the superuser may change.
     *
     * @param member its address
     */
    public void assertRefused(Client client, String member) throws IOException {
        assertRefused(client, member, Attempt.all(client.home()));
    }

    /**
     * The same without the requests that end a connection, whose outcome an election changes.
     *
     * @throws IOException if the member ends the connection
     */
    public void assertRefusedWhileConnected(Client client, String member) throws IOException {
        assertRefused(
                client,
                member,
                Attempt.all(client.home()).stream()
                        .filter(attempt -> attempt.kind() != Kind.LAST)
                        .toList());
    }

    private void assertRefused(Client client, String member, List<Attempt> all) throws IOException {
        List<Client> others = (applications.contains(client) ? owners() : applications)
                .stream().filter(other -> !other.equals(client)).toList();
        List<Attempt> attempts = new ArrayList<>(all);
        Collections.shuffle(attempts, random);
        try (SessionSocket session = client.connect(member)) {
            for (Attempt attempt : attempts) {
                String what = "%s of %s at %s".formatted(attempt.name(), client.name(), member);
                if (attempt.kind() == Kind.LAST) {
                    String path = others.get(random.nextInt(others.size())).home();
                    assertThat(alone(client, member, attempt, path + existing))
                            .as("%s for %s", what, path)
                            .isEqualTo(alone(client, member, attempt, path + missing));
                    continue;
                }
                if (attempt.type() == OpCode.reconfig) {
                    // It has no path. ZooKeeper checks the new quorum, which an election changes, before the ACL.
                    assertThat(ask(session, attempt, client.home()).code())
                            .as(what)
                            .isIn(Code.NOAUTH, Code.NEWCONFIGNOQUORUM);
                    continue;
                }
                for (Client other : others) {
                    if (other.equals(stranger) && attempt.kind() == Kind.READ) {
                        // Outside all entries, an application may learn that a znode is missing.
                        assertThat(ask(session, attempt, other.home() + existing))
                                .as("%s below %s", what, other.home())
                                .isEqualTo(REFUSED);
                    } else if (attempt.kind() == Kind.CHANGE || !client.mayRead(other.home())) {
                        assertRefused(session, attempt, what, client.home(), other.home());
                    }
                }
                if (attempt.isRefusedAtTop()) {
                    assertThat(ask(session, attempt, Applications.ZNODE))
                            .as("%s for %s", what, Applications.ZNODE)
                            .isEqualTo(REFUSED);
                }
            }
            assertThat(session.events()).as("events for " + client.name()).isEmpty();
        }
    }

    private void assertRefused(SessionSocket session, Attempt attempt, String what, String own, String other)
            throws IOException {
        for (String parent : List.of(other, "/" + other, other + "/.", own + "/../.." + other, own + "/.." + other)) {
            Answer found = ask(session, attempt, parent + existing);
            assertThat(found).as("%s below %s", what, parent).isEqualTo(ask(session, attempt, parent + missing));
            if (attempt.kind() != Kind.BLIND && parent.equals(other)) {
                assertThat(found).as("%s below %s", what, parent).isEqualTo(REFUSED);
            }
            if (attempt.kind() != Kind.READ) {
                break; // ZooKeeper refuses changes of malformed paths, and the leader would log each
            }
        }
        if (attempt.isRefusedAtTop()) {
            assertThat(ask(session, attempt, other))
                    .as("%s for %s", what, other)
                    .isEqualTo(REFUSED);
        }
        if (attempt.kind() == Kind.CHANGE) {
            assertThat(ask(session, attempt, "/zookeeper/quota" + other))
                    .as("%s for the quota of %s", what, other)
                    .isEqualTo(REFUSED);
        }
    }

    /** The answer without the path, which some answers repeat. */
    private static Answer ask(SessionSocket session, Attempt attempt, String path) throws IOException {
        Answer answer = session.ask(attempt.type(), attempt.request().apply(path));
        return new Answer(answer.code(), answer.body().replace(path, ""));
    }

    /** On a connection of its own. The answer's content is left out, because SASL's is random. */
    private static Code alone(Client client, String member, Attempt attempt, String path) throws IOException {
        SessionSocket session = client.connect(member);
        try (session) {
            session.send(attempt.type(), attempt.request().apply(path));
            session.send(OpCode.closeSession);
            return session.next().code();
        } catch (SocketTimeoutException e) {
            throw e;
        } catch (IOException e) {
            return Code.CONNECTIONLOSS;
        }
    }
}
