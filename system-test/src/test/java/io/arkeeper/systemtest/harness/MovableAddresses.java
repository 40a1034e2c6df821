package io.arkeeper.systemtest.harness;

import io.arkeeper.cli.local.PodNetwork;
import io.arkeeper.core.MemberId;
import io.arkeeper.systemtest.network.OwnAddresses;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** A network in which a test can give a pod another address. */
final class MovableAddresses implements PodNetwork {

    private final PodNetwork network;
    private final Map<MemberId, String> moved = new ConcurrentHashMap<>();

    MovableAddresses(PodNetwork network) {
        this.network = network;
    }

    void move(MemberId id, String address) {
        OwnAddresses.moveIn(network, id, address);
        moved.put(id, address);
    }

    @Override
    public String address(MemberId id) {
        return moved.getOrDefault(id, network.address(id));
    }

    @Override
    public List<String> enter(MemberId id) {
        return network.enter(id);
    }
}
