package io.arkeeper.cli.kube.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arkeeper.cli.ensemble.ControlTokens;
import io.arkeeper.cli.ensemble.HttpGet;
import io.arkeeper.cli.ensemble.MemberRequest;
import io.arkeeper.cli.ensemble.PodProcess;
import io.arkeeper.cli.ensemble.Pump;
import io.arkeeper.cli.ensemble.Streams;
import io.arkeeper.cli.ensemble.Wait;
import io.arkeeper.cli.kube.api.ApiResource;
import io.arkeeper.cli.kube.api.Cluster;
import io.arkeeper.cli.kube.api.Cluster.PodName;
import io.arkeeper.cli.kube.api.ClusterFailure;
import io.arkeeper.cli.kube.api.Fields;
import io.arkeeper.cli.kube.api.ListPage;
import io.arkeeper.cli.kube.client.ApiRequest.Method;
import io.arkeeper.cli.kube.client.LoginProgram.Credentials;
import io.arkeeper.cli.kube.client.LoginProgram.NoCredentials;
import io.arkeeper.cli.text.JsonText;
import io.arkeeper.core.InvalidSetting;
import io.arkeeper.core.json.Tree;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.dsl.ContainerResource;
import io.fabric8.kubernetes.client.dsl.ExecWatch;
import io.fabric8.kubernetes.client.dsl.PodResource;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLEncoder;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A cluster through the fabric8 client. It uses the client's logins, TLS and WebSockets, but not its typed objects. */
public final class Fabric8Cluster implements Cluster {

    private static final String JSON_TYPE = "application/json";
    private static final int FORBIDDEN = 403;
    private static final int PAGE_SIZE = 500; // as kubectl
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(15); // with TLS, for which kubectl has 10 s
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(20);

    private final KubernetesClient client;
    private final ApiErrors errors;
    private final RequestRepeater requests;
    private final Optional<ApiRelay> relay;
    private final Optional<RenewedToken> login;
    private final PodHttp pods;
    private final ServerClock clock = new ServerClock();
    private final ControlTokens<PodName> tokens = new ControlTokens<>(new TokenReader(this, ANSWER_TIMEOUT));

    public Fabric8Cluster(Kubeconfig kubeconfig) {
        this(kubeconfig, System.getenv(), Wait.Time.REAL);
    }

    /** @param environment may name a proxy */
    public Fabric8Cluster(Kubeconfig kubeconfig, Map<String, String> environment, Wait.Time time) {
        errors = new ApiErrors(kubeconfig.context(), kubeconfig.server());
        requests = new RequestRepeater(this::sendLoggedIn, errors, time);
        try {
            ClientConfig settings = new ClientConfig(kubeconfig, environment, CONNECT_TIMEOUT);
            relay = settings.relay();
            login = settings.token();
            Config config = settings.config();
            config.setRequestTimeout(Math.toIntExact(ANSWER_TIMEOUT.toMillis()));
            config.setRequestRetryBackoffLimit(0); // it would repeat any change, also one that was made
            client = new KubernetesClientBuilder()
                    .withConfig(config)
                    .withHttpClientFactory(new PingingClient.Factory())
                    .withHttpClientBuilderConsumer(http -> http.sslContext(
                            settings.tls().keyManagers(), settings.tls().trustManagers()))
                    .build();
        } catch (NoCredentials e) {
            throw errors.noCredentials(kubeconfig.loginProgram().orElseThrow(), e.getMessage());
        } catch (InvalidSetting | ClusterFailure e) {
            throw e;
        } catch (RuntimeException e) {
            throw errors.unanswered(e);
        }
        pods = new PodHttp(this::tunnel, errors, requests);
    }

    @Override
    public Optional<Tree> get(String path) {
        return found(requests.send(ApiRequest.get(path))).map(answer -> errors.object(path, answer));
    }

    private Optional<ApiAnswer> found(ApiAnswer answer) {
        if (answer.code() == HttpURLConnection.HTTP_NOT_FOUND) {
            refuseOtherServers(answer.text());
            return Optional.empty();
        }
        return Optional.of(answer);
    }

    @Override
    public void forEach(String path, Fields fields, Consumer<Tree> each) {
        String first = path + (path.contains("?") ? "&" : "?") + "limit=" + PAGE_SIZE;
        Optional<String> page = Optional.of(first);
        while (page.isPresent()) {
            page = found(requests.send(ApiRequest.get(page.get())))
                    .flatMap(answer -> read(path, answer, fields, each))
                    .map(token -> first + "&continue=" + URLEncoder.encode(token, UTF_8));
        }
    }

    /** After five minutes a token expires. The refusal has another one, which continues with newer objects. */
    private Optional<String> read(String path, ApiAnswer page, Fields fields, Consumer<Tree> each) {
        if (!page.isSuccess() && page.code() != HttpURLConnection.HTTP_GONE) {
            throw errors.answered(page.code(), page.text());
        }
        try (InputStream json = page.stream()) {
            Optional<String> next = ListPage.read(path, json, fields, each);
            if (!page.isSuccess() && next.isEmpty()) {
                throw errors.answered(page.code(), page.text());
            }
            return next;
        } catch (IOException e) {
            throw errors.noApiServer();
        }
    }

    @Override
    public Duration clockLead() {
        return clock.lead();
    }

    @Override
    public String text(String path) {
        ApiAnswer answer = requests.send(ApiRequest.get(path));
        if (!answer.isSuccess()) {
            throw errors.answered(answer.code(), answer.text());
        }
        return answer.text();
    }

    @Override
    public Tree post(String path, Map<String, ?> body) {
        return errors.object(path, requests.send(new ApiRequest(Method.POST, path, Optional.of(body))));
    }

    @Override
    public Tree patch(String path, Map<String, ?> body) {
        return errors.object(path, requests.send(new ApiRequest(Method.PATCH, path, Optional.of(body))));
    }

    @Override
    public boolean delete(String path, Map<String, ?> options) {
        Map<String, Object> body = new LinkedHashMap<>(options);
        body.put("apiVersion", "v1");
        body.put("kind", "DeleteOptions");
        if (!options.containsKey("preconditions")) {
            Optional<Optional<Tree>> seen = ClusterFailure.unlessForbidden(() -> get(path));
            if (seen.isPresent() && seen.get().isEmpty()) {
                return false;
            }
            seen.flatMap(object -> object)
                    .flatMap(object -> object.tree("metadata").text("uid"))
                    .ifPresent(uid -> body.put("preconditions", Map.of("uid", uid)));
        }
        ApiAnswer answer = requests.send(new ApiRequest(Method.DELETE, path, Optional.of(body)));
        boolean isReplaced = answer.code() == HttpURLConnection.HTTP_CONFLICT && !options.containsKey("preconditions");
        if (isReplaced || answer.code() == HttpURLConnection.HTTP_NOT_FOUND) {
            return false;
        }
        errors.object(path, answer);
        return true;
    }

    private String server() {
        return client.getMasterUrl().toString().replaceFirst("/+$", "");
    }

    /** A request with a rejected token has changed nothing, so it can be sent again with a new one. */
    private ApiAnswer sendLoggedIn(ApiRequest asked, Duration timeout) {
        if (login.isEmpty()) {
            return sendOnce(asked, timeout);
        }
        Credentials used = login.get().present();
        ApiAnswer answer = sendOnce(asked, timeout);
        if (answer.code() != HttpURLConnection.HTTP_UNAUTHORIZED) {
            login.get().accepted(used);
            return answer;
        }
        return login.get().replace(used) ? sendLoggedIn(asked, timeout) : answer;
    }

    private ApiAnswer sendOnce(ApiRequest asked, Duration timeout) {
        HttpRequest.Builder request = client.getHttpClient()
                .newHttpRequestBuilder()
                .uri(server() + asked.path())
                .header("Accept", JSON_TYPE)
                .header("Accept-Encoding", "gzip")
                .timeout(timeout.toMillis(), TimeUnit.MILLISECONDS);
        asked.body()
                .ifPresent(body -> request.method(
                        asked.method().name(),
                        asked.method() == Method.PATCH ? "application/merge-patch+json" : JSON_TYPE,
                        JsonText.withNulls(body)));
        CompletableFuture<HttpResponse<byte[]>> sent = client.getHttpClient().sendAsync(request.build(), byte[].class);
        try {
            HttpResponse<byte[]> answer = sent.get(timeout.plus(CONNECT_TIMEOUT).toMillis(), TimeUnit.MILLISECONDS);
            Optional<IOException> ofRelay = relay.flatMap(ApiRelay::failure);
            if (answer.code() == HttpURLConnection.HTTP_BAD_GATEWAY && ofRelay.isPresent()) {
                throw errors.unanswered(ofRelay.get()); // without TLS there is no tunnel that could fail
            }
            clock.observe(answer.headers("Date"), Instant.now());
            return new ApiAnswer(
                    answer.code(),
                    answer.headers("Retry-After").stream()
                            .filter(seconds -> seconds.matches("[0-9]{1,3}"))
                            .map(seconds -> Duration.ofSeconds(Integer.parseInt(seconds)))
                            .findFirst(),
                    Objects.requireNonNullElse(answer.body(), new byte[0]),
                    answer.headers("Content-Encoding").contains("gzip"));
        } catch (ExecutionException | TimeoutException e) {
            sent.cancel(true);
            throw unanswered(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    private ClusterFailure unanswered(Exception e) {
        if (ApiErrors.root(e) instanceof ClusterFailure ofLogin) {
            return ofLogin;
        }
        return relay.flatMap(ApiRelay::failure)
                .map(why -> errors.unanswered(why).causedBy(e))
                .orElseGet(() -> errors.lost(e));
    }

    /** An API server answers with JSON if an object is missing, and with this text if it does not know the kind. */
    private void refuseOtherServers(String body) {
        String text = body.strip();
        if (!text.startsWith("{") && !text.equals("404 page not found")) {
            throw errors.noApiServer();
        }
    }

    @Override
    public HttpGet.Answer ask(PodName pod, int port, String path, Duration timeout) {
        return tokens.send(pod, MemberRequest.get(path, timeout), request -> pods.send(pod, port, request));
    }

    @Override
    public HttpGet.Answer tell(PodName pod, int port, String path, String body, Duration timeout) {
        return tokens.send(pod, MemberRequest.post(path, body, timeout), request -> pods.send(pod, port, request));
    }

    private Tunnel tunnel(PodName pod, int port) {
        String path = ApiResource.PODS.path(pod.namespace(), pod.name()) + "/portforward?ports=" + port;
        return new Tunnel(client.getHttpClient(), URI.create(server() + path));
    }

    @Override
    public PodProcess exec(PodName pod, List<String> command) {
        Execution.Errors written = new Execution.Errors();
        ExitStatus status = new ExitStatus();
        String[] arguments = command.toArray(String[]::new);
        ExecWatch program = started(
                pod,
                () -> container(pod)
                        .redirectingInput()
                        .redirectingOutput()
                        .writingError(written)
                        .usingListener(status)
                        .exec(arguments));
        return new Execution(program, written, status.of(program));
    }

    @Override
    public OptionalInt run(PodName pod, List<String> command, Streams streams) throws InterruptedException {
        ExitStatus status = new ExitStatus();
        try (ExecWatch program = started(pod, command, streams, status)) {
            streams.input().ifPresent(input -> Pump.start("input-of-" + pod.name(), input, Execution.inputOf(program)));
            return status.of(program).get();
        } catch (ExecutionException e) {
            return OptionalInt.empty();
        }
    }

    private ExecWatch started(PodName pod, List<String> command, Streams streams, ExitStatus status) {
        ContainerResource resource = container(pod);
        String[] arguments = command.toArray(String[]::new);
        return started(
                pod,
                () -> streams.input().isPresent()
                        ? resource.redirectingInput()
                                .writingOutput(streams.output())
                                .writingError(streams.error())
                                .usingListener(status)
                                .exec(arguments)
                        : resource.writingOutput(streams.output())
                                .writingError(streams.error())
                                .usingListener(status)
                                .exec(arguments));
    }

    /** A refused program has not started. A 5xx is mostly from a kubelet that is down, so it gets few attempts. */
    private ExecWatch started(PodName pod, Supplier<ExecWatch> start) {
        for (int repeats = 0; ; repeats++) {
            try {
                return start.get();
            } catch (RuntimeException e) {
                OptionalInt code = ApiErrors.refusal(e);
                if (code.equals(OptionalInt.of(FORBIDDEN))) {
                    throw errors.notOpened("pods/exec", pod.namespace());
                }
                if (code.isEmpty()) {
                    throw unanswered(e);
                }
                if (!ApiErrors.mayPass(code.getAsInt(), "")
                        || repeats
                                >= (code.getAsInt() == ApiErrors.TOO_MANY_REQUESTS
                                        ? RequestRepeater.MOST_REPEATS
                                        : RequestRepeater.MOST_REPEATS_OF_ERROR)) {
                    throw errors.answered(code.getAsInt(), e.getMessage());
                }
            }
            requests.pause(repeats);
        }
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
        pods.close();
        client.close();
        relay.ifPresent(ApiRelay::close);
    }
}
