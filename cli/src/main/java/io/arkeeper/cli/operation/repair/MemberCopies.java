package io.arkeeper.cli.operation.repair;

import io.arkeeper.cli.ensemble.Ensemble;
import io.arkeeper.cli.ensemble.HttpGet;
import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.text.JsonText;
import io.arkeeper.core.DataSize;
import io.arkeeper.core.json.Tree;
import io.arkeeper.core.recovery.CopyList;
import io.arkeeper.core.report.MemberReport;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The copies of earlier data that members keep on their volumes. */
public final class MemberCopies {

    private static final Duration TO_ANSWER = Duration.ofSeconds(30); // the member lists its volumes

    private final Ensemble client;

    public MemberCopies(Ensemble client) {
        this.client = client;
    }

    /**
     * One copy.
     *
     * @param folders on the member's volumes
     */
    public record Copy(String pod, String name, Instant made, DataSize size, List<String> folders) {}

    /** @param unlisted the pods that do not answer */
    public record Listing(List<Copy> copies, List<String> unlisted) {}

    public Listing list() {
        List<Copy> copies = new ArrayList<>();
        List<String> unlisted = new ArrayList<>();
        client.pods().forEach(pod -> of(pod).ifPresentOrElse(copies::addAll, () -> unlisted.add(pod)));
        return new Listing(copies, unlisted);
    }

    /** Empty if the member does not answer. */
    Optional<List<Copy>> of(String pod) {
        return new MemberDisks(client)
                .self(pod)
                .map(this::ask)
                .flatMap(MemberCopies::parse)
                .map(answer -> answer.as(CopyList.class).copies().stream()
                        .map(copy -> new Copy(pod, copy.name(), copy.at(), new DataSize(copy.bytes()), copy.folders()))
                        .toList());
    }

    private HttpGet.Answer ask(MemberReport member) {
        return client.getControl(member.name(), Ensemble.controlPort(member), CopyList.PATH, TO_ANSWER);
    }

    private static Optional<Tree> parse(HttpGet.Answer answer) {
        try {
            return answer.isSuccess()
                    ? Optional.of(Tree.of("copies", JsonText.parse(answer.body())))
                    : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /**
     * Checks that these members can move their data aside and keep their earlier copies.
     *
     * @throws CommandFailure if one says that it cannot. A member that does not say checks that itself when it gets its order
     */
    public void requireKept(List<MemberReport> members) {
        refuse(members.stream().flatMap(member -> problem(member).stream()).toList());
    }

    Optional<String> problem(MemberReport member) {
        return parse(ask(member))
                .flatMap(CopyList::refusalIn)
                .map(why -> "%s: %s. Nothing was changed".formatted(member.name(), why));
    }

    static void refuse(List<String> problems) {
        if (!problems.isEmpty()) {
            throw new CommandFailure(ExitCode.BAD_INPUT, problems);
        }
    }
}
