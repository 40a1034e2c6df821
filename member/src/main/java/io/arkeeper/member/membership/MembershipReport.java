package io.arkeeper.member.membership;

import io.arkeeper.core.membership.EnsembleView;
import io.arkeeper.core.membership.MembershipStep;
import java.util.Optional;

/**
 * What the leader last decided about the membership.
 *
 * @param step what is done, or why nothing is
 * @param target what is wanted, and by which source
 * @param view what the step was planned from; empty if no member had to be asked
 */
public record MembershipReport(MembershipStep step, String target, Optional<EnsembleView> view) {}
