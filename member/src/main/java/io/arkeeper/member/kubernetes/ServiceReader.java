package io.arkeeper.member.kubernetes;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.member.kubernetes.ApiServer.Reply;
import io.arkeeper.member.kubernetes.ApiServer.Silence;
import java.io.IOException;
import java.net.InetAddress;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the cluster IP of a Service of the member's own release from Kubernetes' API. */
public record ServiceReader(ApiServer api, String namespace, String service)
        implements Supplier<Optional<InetAddress>> {

    private static final Logger LOG = LoggerFactory.getLogger(ServiceReader.class);

    /** Empty without a token, the permission, the Service or a cluster IP. Takes a few seconds at most. */
    @Override
    public Optional<InetAddress> get() {
        try {
            Reply reply = api.get("/api/v1/namespaces/%s/services/%s".formatted(namespace, service));
            if (reply.status() == 200
                    && JSON.std.mapFrom(reply.body()).get("spec") instanceof Map<?, ?> spec
                    && spec.get("clusterIP") instanceof String address) {
                LOG.debug("the Service {} has the cluster IP {}", service, address);
                return Optional.of(InetAddress.ofLiteral(address));
            }
            LOG.debug("no cluster IP of the Service {}: Kubernetes answers {}", service, reply.status());
        } catch (Silence | IOException | IllegalArgumentException e) {
            LOG.debug("no cluster IP of the Service {}: {}", service, e.getMessage());
        }
        return Optional.empty();
    }
}
