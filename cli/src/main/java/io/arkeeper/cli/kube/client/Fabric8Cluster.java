package io.arkeeper.cli.kube.client;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.cli.ensemble.HttpGet;
import io.arkeeper.cli.ensemble.PodProcess;
import io.arkeeper.cli.ensemble.Pump;
import io.arkeeper.cli.ensemble.Streams;
import io.arkeeper.cli.kube.api.Cluster;
import io.arkeeper.cli.kube.api.Cluster.PodName;
import io.arkeeper.cli.kube.api.ClusterFailure;
import io.arkeeper.cli.kube.client.LoginProgram.NoCredentials;
import io.arkeeper.cli.text.JsonText;
import io.arkeeper.core.InvalidSetting;
import io.arkeeper.core.json.Tree;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.LocalPortForward;
import io.fabric8.kubernetes.client.dsl.ContainerResource;
import io.fabric8.kubernetes.client.dsl.ExecWatch;
import io.fabric8.kubernetes.client.dsl.PodResource;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.WebSocketHandshakeException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** A cluster through the fabric8 client. It uses the client's logins, TLS and tunnels, but not its typed objects. */
public final class Fabric8Cluster implements Cluster {

    private static final String JSON_TYPE = "application/json";
    private static final int FORBIDDEN = 403;
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(20);

    private final KubernetesClient client;
    private final ApiErrors errors;
    private final Optional<ApiRelay> relay;
    private final Map<Tunnel, LocalPortForward> tunnels = new ConcurrentHashMap<>();

    private record Tunnel(PodName pod, int port) {}

    public Fabric8Cluster(Kubeconfig kubeconfig) {
        this(kubeconfig, System.getenv());
    }

    /** @param environment may name a proxy */
    Fabric8Cluster(Kubeconfig kubeconfig, Map<String, String> environment) {
        errors = new ApiErrors(kubeconfig.context(), kubeconfig.server());
        try {
            ClientConfig settings = new ClientConfig(kubeconfig, environment, CONNECT_TIMEOUT);
            relay = settings.relay();
            Config config = settings.config();
            config.setRequestTimeout(Math.toIntExact(ANSWER_TIMEOUT.toMillis()));
            config.setRequestRetryBackoffLimit(0); // the user waits, and can run every command again
            client = new KubernetesClientBuilder().withConfig(config).build();
        } catch (NoCredentials e) {
            throw errors.noCredentials(kubeconfig.loginProgram().orElseThrow(), e.getMessage());
        } catch (InvalidSetting e) {
            throw e;
        } catch (RuntimeException e) {
            throw errors.unanswered(e);
        }
    }

    @Override
    public Optional<Tree> get(String path) {
        HttpResponse<String> answer = send("GET", path, Optional.empty(), JSON_TYPE);
        if (answer.code() == 404) {
            refuseOtherServers(answer.body());
            return Optional.empty();
        }
        return Optional.of(success(path, answer));
    }

    @Override
    public String text(String path) {
        HttpResponse<String> answer = send("GET", path, Optional.empty(), JSON_TYPE);
        if (answer.code() >= 300) {
            throw errors.answered(answer.code(), answer.body());
        }
        return answer.body() == null ? "" : answer.body();
    }

    @Override
    public Tree post(String path, Map<String, ?> body) {
        return success(path, send("POST", path, Optional.of(body), JSON_TYPE));
    }

    @Override
    public Tree patch(String path, Map<String, ?> body) {
        return success(path, send("PATCH", path, Optional.of(body), "application/merge-patch+json"));
    }

    @Override
    public boolean delete(String path) {
        return delete(path, Optional.empty());
    }

    @Override
    public boolean delete(String path, Map<String, ?> options) {
        return delete(path, Optional.of(options));
    }

    private boolean delete(String path, Optional<Map<String, ?>> options) {
        HttpResponse<String> answer = send("DELETE", path, options, JSON_TYPE);
        if (answer.code() == 404) {
            return false;
        }
        success(path, answer);
        return true;
    }

    private HttpResponse<String> send(String method, String path, Optional<Map<String, ?>> body, String type) {
        String server = client.getMasterUrl().toString().replaceFirst("/+$", "");
        HttpRequest.Builder request = client.getHttpClient()
                .newHttpRequestBuilder()
                .uri(server + path)
                .header("Accept", JSON_TYPE);
        if (body.isPresent() || !method.equals("GET")) {
            request.method(method, type, body.map(JsonText::withNulls).orElse(null));
        }
        try {
            return client.getHttpClient()
                    .sendAsync(
                            request.timeout(ANSWER_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                                    .build(),
                            String.class)
                    .get(ANSWER_TIMEOUT.plus(CONNECT_TIMEOUT).toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw unanswered(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    private ClusterFailure unanswered(Exception e) {
        return errors.unanswered(
                relay.flatMap(ApiRelay::failure).map(Exception.class::cast).orElse(e));
    }

    private Tree success(String path, HttpResponse<String> answer) {
        if (answer.code() >= 300) {
            throw errors.answered(answer.code(), answer.body());
        }
        try {
            return Tree.of(path, JSON.std.mapFrom(answer.body()));
        } catch (IOException e) {
            throw errors.noApiServer();
        }
    }

    /** An API server answers with JSON if an object is missing, and with this text if it does not know the kind. */
    private void refuseOtherServers(String body) {
        String text = body == null ? "" : body.strip();
        if (!text.startsWith("{") && !text.equals("404 page not found")) {
            throw errors.noApiServer();
        }
    }

    /**
     * One tunnel for each pod stays open, and one connection in it: each further one would need two more TLS
     * handshakes.
     */
    @Override
    public HttpGet.Answer ask(PodName pod, int port, String path, Duration timeout) {
        return answer(pod, port, HttpGet.keepingConnection("127.0.0.1", tunnel(pod, port), path, timeout));
    }

    @Override
    public HttpGet.Answer tell(PodName pod, int port, String path, String body, Duration timeout) {
        return answer(pod, port, HttpGet.post("127.0.0.1", tunnel(pod, port), path, body, timeout));
    }

    /** If a tunnel gives no answer, the API server may have refused to open it. */
    private HttpGet.Answer answer(PodName pod, int port, HttpGet.Answer answer) {
        if (answer.status() == 0) {
            tunnels.get(new Tunnel(pod, port)).getServerThrowables().stream()
                    .reduce((earlier, last) -> last)
                    .filter(last -> refusal(last).equals(OptionalInt.of(FORBIDDEN)))
                    .ifPresent(last -> {
                        throw errors.notOpened("pods/portforward", pod.namespace());
                    });
        }
        return answer;
    }

    private int tunnel(PodName pod, int port) {
        return tunnels.computeIfAbsent(
                        new Tunnel(pod, port), missing -> resource(pod).portForward(port))
                .getLocalPort();
    }

    @Override
    public PodProcess exec(PodName pod, List<String> command) {
        return new Execution(started(
                pod, () -> container(pod).redirectingInput().redirectingOutput().exec(command.toArray(String[]::new))));
    }

    @Override
    public OptionalInt run(PodName pod, List<String> command, Streams streams) throws InterruptedException {
        try (ExecWatch program = started(pod, command, streams)) {
            streams.input().ifPresent(input -> Pump.start("input-of-" + pod.name(), input, program.getInput()));
            Integer code = program.exitCode().get();
            return code == null || code < 0 ? OptionalInt.empty() : OptionalInt.of(code);
        } catch (ExecutionException e) {
            return OptionalInt.empty();
        }
    }

    private ExecWatch started(PodName pod, List<String> command, Streams streams) {
        ContainerResource resource = container(pod);
        String[] arguments = command.toArray(String[]::new);
        return started(
                pod,
                () -> streams.input().isPresent()
                        ? resource.redirectingInput()
                                .writingOutput(streams.output())
                                .writingError(streams.error())
                                .exec(arguments)
                        : resource.writingOutput(streams.output())
                                .writingError(streams.error())
                                .exec(arguments));
    }

    private ExecWatch started(PodName pod, Supplier<ExecWatch> start) {
        try {
            return start.get();
        } catch (RuntimeException e) {
            OptionalInt code = refusal(e);
            if (code.equals(OptionalInt.of(FORBIDDEN))) {
                throw errors.notOpened("pods/exec", pod.namespace());
            }
            throw code.isPresent() ? errors.answered(code.getAsInt(), e.getMessage()) : unanswered(e);
        }
    }

    /**
     * The HTTP status with which the API server refused to open a connection; the client has it only among the causes.
     */
    private static OptionalInt refusal(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof WebSocketHandshakeException refused) {
                return OptionalInt.of(refused.getResponse().code());
            }
            if (cause instanceof KubernetesClientException answered && answered.getCode() > 0) {
                return OptionalInt.of(answered.getCode());
            }
        }
        return OptionalInt.empty();
    }

    private ContainerResource container(PodName pod) {
        PodResource resource = resource(pod);
        return pod.container().map(resource::inContainer).orElse(resource);
    }

    private PodResource resource(PodName pod) {
        return client.pods().inNamespace(pod.namespace()).withName(pod.name());
    }

    @Override
    public void close() {
        for (LocalPortForward tunnel : tunnels.values()) {
            try {
                tunnel.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        client.close();
        relay.ifPresent(ApiRelay::close);
    }

    private record Execution(ExecWatch watch) implements PodProcess {

        @Override
        public OutputStream input() {
            return watch.getInput();
        }

        @Override
        public InputStream output() {
            return watch.getOutput();
        }

        @Override
        public OptionalInt exitCode(Duration timeout) throws InterruptedException {
            try {
                Integer code = watch.exitCode().get(timeout.toMillis(), TimeUnit.MILLISECONDS);
                return code == null ? OptionalInt.empty() : OptionalInt.of(code);
            } catch (ExecutionException | TimeoutException e) {
                return OptionalInt.empty();
            }
        }

        @Override
        public void close() {
            watch.close();
        }
    }
}
