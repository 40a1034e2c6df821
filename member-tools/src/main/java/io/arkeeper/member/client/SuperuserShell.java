package io.arkeeper.member.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.SessionCommandLine;
import org.apache.zookeeper.SessionCommandLine.Outcome;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.admin.ZooKeeperAdmin;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.data.ClientInfo;
import org.slf4j.LoggerFactory;

/**
 * zkCli as the superuser, inside a member's pod. It asks the member for a one-time ticket.
 *
 * <p>It must run inside the pod, because the port that issues tickets and the one that accepts them can be reached only
 * there. So Kubernetes' permission to exec decides who may use it.
 */
public final class SuperuserShell {

    private static final String USAGE =
            "usage: SuperuserShell [--prompt] USER MEMBER CLIENT_ADDRESS:PORT CONTROL_ADDRESS:PORT [COMMAND...]";
    private static final int REFUSED = 2;
    private static final int NO_SESSION = 4;

    private static final int ATTEMPTS = 3;
    private static final String SCHEME = "super";
    private static final Duration SESSION = Duration.ofSeconds(30);
    private static final Duration TO_CONNECT = Duration.ofSeconds(15);

    private final String member;
    private final String client;
    private final SuperuserTicket ticket;
    private final PrintStream out;
    private final PrintStream err;

    private SuperuserShell(String member, String client, SuperuserTicket ticket, PrintStream out, PrintStream err) {
        this.member = member;
        this.client = client;
        this.ticket = ticket;
        this.out = out;
        this.err = err;
    }

    public static void main(String[] arguments) throws InterruptedException {
        ((Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME)).setLevel(Level.OFF); // stdout is for answers
        List<String> options = new ArrayList<>(List.of(arguments));
        boolean prompts = !options.isEmpty() && options.getFirst().equals("--prompt");
        if (prompts) {
            options.removeFirst();
        }
        if (options.size() < 4) {
            System.err.println(USAGE);
            System.exit(REFUSED);
        }
        SuperuserShell shell = new SuperuserShell(
                options.get(1),
                options.get(2),
                new SuperuserTicket(options.get(3), options.get(0)),
                System.out,
                System.err);
        System.exit(shell.run(options.subList(4, options.size()), prompts));
    }

    /** A session of the superuser, for other programs in the pod. */
    public static ZooKeeper session(String user, String member, String client, String control)
            throws IOException, InterruptedException {
        return new SuperuserShell(member, client, new SuperuserTicket(control, user), System.out, System.err).open();
    }

    private int run(List<String> command, boolean prompts) throws InterruptedException {
        try {
            SessionCommandLine commands = new SessionCommandLine(this::open, member, err);
            int code = code(command.isEmpty() ? converse(commands, prompts) : commands.execute(command));
            if (code == NO_SESSION) {
                err.println(sessionLost()); // there is no session to close
            } else {
                commands.close();
            }
            return code;
        } catch (IOException e) {
            err.println("error: " + e.getMessage());
            return NO_SESSION;
        }
    }

    private static int code(Outcome outcome) {
        return switch (outcome) {
            case DONE -> 0;
            case REFUSED -> REFUSED;
            case SESSION_GONE -> NO_SESSION;
        };
    }

    private Outcome converse(SessionCommandLine commands, boolean prompts) throws IOException, InterruptedException {
        return commands.execute(new BufferedReader(new InputStreamReader(System.in, UTF_8)), () -> {
            if (prompts) {
                out.print(commands.prompt());
                out.flush();
            }
        });
    }

    /**
     * If authentication is required, ZooKeeper ends a session whose first ping comes before its ticket. That happens in
     * a busy pod.
     */
    private ZooKeeper open() throws IOException, InterruptedException {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            Optional<ZooKeeper> session = tryToOpen();
            if (session.isPresent()) {
                return session.get();
            }
        }
        throw new IOException("%s refused the ticket; its log says why".formatted(member));
    }

    private Optional<ZooKeeper> tryToOpen() throws IOException, InterruptedException {
        ZKClientConfig config = new ZKClientConfig();
        config.setProperty(ZKClientConfig.ENABLE_CLIENT_SASL_KEY, "false"); // the ticket authenticates the session
        CountDownLatch connected = new CountDownLatch(1);
        ZooKeeper session = new ZooKeeperAdmin(
                client, Math.toIntExact(SESSION.toMillis()), event -> connected(event, connected), config);
        boolean open = false;
        try {
            if (!connected.await(TO_CONNECT.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new IOException("%s opens no session within %d s; it does not serve as part of a quorum"
                        .formatted(member, TO_CONNECT.toSeconds()));
            }
            session.addAuthInfo(SCHEME, ticket.ask(session.getSessionId()));
            open = isSuperuser(session);
            return open ? Optional.of(session) : Optional.empty();
        } finally {
            if (!open) {
                session.close();
            }
        }
    }

    private static void connected(WatchedEvent event, CountDownLatch connected) {
        if (event.getState() == KeeperState.SyncConnected) {
            connected.countDown();
        }
    }

    private static boolean isSuperuser(ZooKeeper session) throws InterruptedException {
        List<ClientInfo> names = session.whoAmI(); // null if the session was ended instead of an answer
        return names != null
                && names.stream().anyMatch(name -> name.getAuthScheme().equals(SCHEME));
    }

    private String sessionLost() {
        return ("error: the session with %s has ended: its connection was lost, and a ticket is valid for one connection only."
                        + " The last command may or may not have been carried out; check that, and start again")
                .formatted(member);
    }
}
