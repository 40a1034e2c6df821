package io.arkeeper.core.life;

import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.Ports;
import io.arkeeper.core.Role;
import io.arkeeper.core.Topology;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** A configuration in bits: bit {@code i} of a set stands for the pod at ordinal {@code i}. */
record Config(long version, int voters) {

    static final Config NONE = new Config(-1, 0);

    private static final Map<Config, EnsembleConfig> REAL = new HashMap<>();

    static Topology topology(int servers) {
        return new Topology("ns", "zk", "zk-headless", "cluster.local", Ports.DEFAULT, servers);
    }

    static Config of(EnsembleConfig config) {
        return new Config(
                config.version(),
                config.voters().stream().mapToInt(id -> 1 << id.ordinal()).sum());
    }

    EnsembleConfig real() {
        return REAL.computeIfAbsent(
                this,
                _ -> EnsembleConfig.of(
                        version,
                        IntStream.range(0, Integer.SIZE)
                                .filter(this::has)
                                .mapToObj(pod -> topology(1).seat(MemberId.ofOrdinal(pod), Role.VOTER))
                                .toList()));
    }

    Optional<EnsembleConfig> ifAny() {
        return exists() ? Optional.of(real()) : Optional.empty();
    }

    boolean exists() {
        return voters != 0;
    }

    boolean has(int pod) {
        return (voters & 1 << pod) != 0;
    }

    boolean isQuorum(int pods) {
        return 2 * Integer.bitCount(pods & voters) > Integer.bitCount(voters);
    }
}
