package io.arkeeper.member.server.admission;

import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.MemberId;
import java.net.InetAddress;

/**
 * Tells members of other ensembles from those of this one. A member that does not answer counts as one of this
 * ensemble.
 */
public interface ForeignEnsembles {

    /** Whether the member with this id belongs to another ensemble, or its volume holds the data of one. */
    boolean isForeign(MemberId id);

    /** Whether a configuration names no member of this ensemble. */
    boolean isForeign(EnsembleConfig config);

    /** Whether the configuration with this version is known only to members that may have it from another ensemble. */
    boolean isForeignConfig(long version);

    /** Whether a member of another ensemble answers at the address of the expected member. */
    boolean isForeignAt(InetAddress address, MemberId expected);

    /** Whether the expected member itself answers at the address, in plaintext. */
    boolean answersAt(InetAddress address, MemberId expected);
}
