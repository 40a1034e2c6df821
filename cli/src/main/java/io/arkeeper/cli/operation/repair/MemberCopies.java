package io.arkeeper.cli.operation.repair;

import io.arkeeper.cli.ensemble.Ensemble;
import io.arkeeper.cli.ensemble.HttpGet;
import io.arkeeper.cli.ensemble.PodProcess;
import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.operation.repair.DatabaseCheck.Verdict;
import io.arkeeper.cli.text.JsonText;
import io.arkeeper.core.DataSize;
import io.arkeeper.core.json.Tree;
import io.arkeeper.core.recovery.CopyList;
import io.arkeeper.core.report.MemberReport;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The copies of earlier data that members keep on their volumes. */
public final class MemberCopies {

    static final String SET_ASIDE = "set-aside";
    static final String BACKUP = "backup";

    private static final int UNKNOWN_PATH = 404; // the answer of version 0.1.0
    private static final int LISTING_FAILED = 500;
    private static final int ATTEMPTS = 3;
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

    /** @param unlisted the pods that do not answer, or are too old to list their copies */
    public record Listing(List<Copy> copies, List<String> unlisted) {}

    public Listing list() {
        List<Copy> copies = new ArrayList<>();
        List<String> unlisted = new ArrayList<>();
        client.pods().forEach(pod -> of(pod).ifPresentOrElse(copies::addAll, () -> unlisted.add(pod)));
        return new Listing(copies, unlisted);
    }

    /** Empty if the member does not answer, or is too old for it. */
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
     * @throws CommandFailure otherwise, or if that cannot be found out
     */
    public void requireKept(List<MemberReport> members) {
        List<String> problems = new ArrayList<>();
        members.forEach(member -> problem(member, SET_ASIDE).ifPresent(problems::add));
        refuse(problems);
    }

    static void refuse(List<String> problems) {
        if (!problems.isEmpty()) {
            throw new CommandFailure(ExitCode.BAD_INPUT, problems);
        }
    }

    /** @param folder that the member is to make */
    Optional<String> problem(MemberReport member, String folder) {
        HttpGet.Answer answer = ask(member);
        for (int attempt = 1; attempt < ATTEMPTS && leavesOpen(member, answer); attempt++) {
            answer = ask(member);
        }
        if (leavesOpen(member, answer)) {
            throw new CommandFailure(
                    ExitCode.NOT_RUNNING,
                    "%s does not tell whether it keeps its earlier copies (%s); run the same command again. Nothing was changed"
                            .formatted(member.name(), answer.body().strip()));
        }
        Optional<String> problem = answer.status() == UNKNOWN_PATH
                ? replaced(member, member.disk().path() + "/" + folder)
                : parse(answer).flatMap(CopyList::refusalIn);
        return problem.map(why -> "%s: %s. Nothing was changed".formatted(member.name(), why));
    }

    /** Whether the member may be one that replaces its copy. All that know the path keep theirs, or refuse the order. */
    private static boolean leavesOpen(MemberReport member, HttpGet.Answer answer) {
        boolean tells = answer.isSuccess() || answer.status() == UNKNOWN_PATH || answer.status() == LISTING_FAILED;
        return !tells && (member.version().isEmpty() || member.isBefore030());
    }

    /** A member of version 0.1.0 keeps one copy, and only its program that checks databases can look for it. */
    private Optional<String> replaced(MemberReport member, String folder) {
        String keep =
                "upgrade the release first, or keep them with 'mv -T %1$s %1$s-1' in its pod (also on the volume of txnLog, if there is one)"
                        .formatted(folder);
        return switch (check(member.name(), folder)) {
            case NO_DATABASE -> Optional.empty();
            case SOUND, DAMAGED ->
                Optional.of("its version would replace the earlier data in %s; %s".formatted(folder, keep));
            case UNREADABLE, UNKNOWN ->
                Optional.of(
                        "its version would replace earlier data in %s, and the program that looks for them failed; run the same command again. If there are any, %s"
                                .formatted(folder, keep));
        };
    }

    private static void skipOutput(PodProcess program) {
        try {
            program.output().transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            // in a pod, the output of a program ends like this unless its exit code is 0
        }
    }

    private Verdict check(String pod, String folder) {
        try (PodProcess check = client.java(pod, List.of("-Xmx128m", DatabaseCheck.PROGRAM, "check", folder))) {
            skipOutput(check);
            return Verdict.of(check.exitCode(TO_ANSWER).orElse(-1));
        } catch (IOException e) {
            return Verdict.UNKNOWN;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Verdict.UNKNOWN;
        }
    }
}
