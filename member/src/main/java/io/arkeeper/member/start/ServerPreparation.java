package io.arkeeper.member.start;

import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.MemberIdentity;
import io.arkeeper.core.Seat;
import io.arkeeper.core.SeatDifferences;
import io.arkeeper.member.common.MemberFailure;
import io.arkeeper.member.config.BindAddresses;
import io.arkeeper.member.config.MemberSettings;
import io.arkeeper.member.disk.MemberDisk;
import io.arkeeper.member.server.AuthKeys;
import io.arkeeper.member.server.TlsKeys;
import io.arkeeper.member.server.credentials.TlsSettings;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The last phase before the server starts: checks that its ports are free, and writes {@code zoo.cfg} and a missing {@code myid}. */
public final class ServerPreparation {

    private static final Logger LOG = LoggerFactory.getLogger(ServerPreparation.class);

    private ServerPreparation() {}

    /**
     * @param tls empty if the member has no usable certificates
     * @throws MemberFailure if a port is in use, or the volume cannot be written
     */
    public static void prepare(
            MemberSettings settings, Optional<TlsSettings> tls, MemberDisk disk, EnsembleConfig config) {
        new BindAddresses(settings).requireFree(ownSeat(settings, config));
        Map<String, Object> keys = new LinkedHashMap<>(tls.map(material -> TlsKeys.of(material, settings.bindAddress()))
                .orElse(Map.of()));
        keys.putAll(AuthKeys.of(settings.auth(), settings.tls()));
        String text = settings.zooCfg()
                .text(
                        disk.paths().dataDir().toString(),
                        disk.paths().logDir().toString(),
                        disk.paths().dynamicConfig(config).toString(),
                        settings.bindAddress().isEmpty() && !settings.isAlone(),
                        keys);
        disk.configs().writeZooCfg(text);
        disk.restoreMyid(settings.identity());
        settings.zooCfg().warnings().forEach(LOG::warn);
    }

    /** The member's entry in the configuration, or else that of its settings. Warns if the two differ. */
    private static Seat ownSeat(MemberSettings settings, EnsembleConfig config) {
        MemberIdentity self = settings.identity();
        Seat seat = config.seat(self.id()).orElseGet(() -> settings.topology().seat(self.id(), self.role()));
        List<String> differences =
                SeatDifferences.between(seat, settings.topology().seat(self.id(), seat.role()));
        if (!differences.isEmpty()) {
            LOG.warn(
                    "{}; undo that change: a running ensemble keeps its names and ports, while Services and network"
                            + " policies use the settings",
                    String.join("; ", differences));
        }
        return seat;
    }
}
