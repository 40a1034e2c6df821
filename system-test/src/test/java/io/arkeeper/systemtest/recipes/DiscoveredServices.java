package io.arkeeper.systemtest.recipes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.x.discovery.ServiceCache;
import org.apache.curator.x.discovery.ServiceDiscovery;
import org.apache.curator.x.discovery.ServiceInstance;
import org.apache.curator.x.discovery.ServiceType;
import org.apache.curator.x.discovery.details.InstanceSerializer;
import org.apache.curator.x.discovery.details.ServiceDiscoveryImpl;

/** A provider replaces instances of a service, and a consumer's cache lists exactly the registered ones. */
public final class DiscoveredServices implements Recipe {

    private static final String SERVICE = "orders";

    private final int instances;
    private final ServiceDiscovery<String> provider;
    private final ServiceDiscovery<String> consumer;
    private final ServiceCache<String> cache;
    private final List<String> registered = new CopyOnWriteArrayList<>();
    private int lastId;

    public DiscoveredServices(int instances, CuratorFramework provider, CuratorFramework consumer) {
        this.instances = instances;
        this.provider = discovery(provider);
        this.consumer = discovery(consumer);
        this.cache = this.consumer.serviceCacheBuilder().name(SERVICE).build();
    }

    /**
     * After a reconnection, Curator registers its instances again, and can include one that was unregistered meanwhile. That
     * instance would stay on any server, so it is left out here. Curator holds the instance's lock during this call.
     */
    private ServiceDiscovery<String> discovery(CuratorFramework client) {
        return new ServiceDiscoveryImpl<>(client, "/services", new IdOnly(), null, false) {
            @Override
            protected void internalRegisterService(ServiceInstance<String> instance) throws Exception {
                if (registered.contains(instance.getId())) {
                    super.internalRegisterService(instance);
                }
            }
        };
    }

    private static final class IdOnly implements InstanceSerializer<String> {
        @Override
        public byte[] serialize(ServiceInstance<String> instance) {
            return instance.getId().getBytes(UTF_8);
        }

        @Override
        public ServiceInstance<String> deserialize(byte[] bytes) {
            return instance(new String(bytes, UTF_8));
        }
    }

    private static ServiceInstance<String> instance(String id) {
        return new ServiceInstance<>(SERVICE, id, "orders.example", 80, null, null, 0, ServiceType.DYNAMIC, null);
    }

    @Override
    public String name() {
        return "ServiceDiscovery of %d instances".formatted(instances);
    }

    @Override
    public void start(Random random) throws Exception {
        provider.start();
        consumer.start();
        while (registered.size() < instances) {
            register();
        }
        cache.start();
    }

    private void register() throws Exception {
        lastId++;
        registered.add("instance-" + lastId);
        provider.registerService(instance(registered.getLast()));
    }

    @Override
    public void work(Random random) throws Exception {
        provider.unregisterService(instance(registered.remove(random.nextInt(instances))));
        register();
        Recipe.eventually()
                .untilAsserted(() -> assertThat(cache.getInstances().stream()
                                .map(ServiceInstance::getId)
                                .collect(Collectors.toSet()))
                        .as("discovered instances")
                        .isEqualTo(Set.copyOf(registered)));
    }

    @Override
    public void close() throws Exception {
        consumer.close();
    }
}
