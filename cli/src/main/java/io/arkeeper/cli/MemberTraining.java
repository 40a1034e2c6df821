package io.arkeeper.cli;

import io.arkeeper.bundle.image.AotTraining;
import io.arkeeper.cli.local.MemberDistribution;
import io.arkeeper.cli.operation.Installation;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;

/** Gives local members an AOT cache like the image's. The launcher of a checkout runs it after each build. */
public final class MemberTraining {

    private MemberTraining() {}

    public static void main(String[] arguments) throws IOException {
        train(new MemberDistribution(Installation.of(System.getProperties()).member()));
    }

    /** Writes the cache unless it is up to date. Other processes wait for the first one. */
    public static void train(MemberDistribution member) throws IOException {
        Path lock = member.home().resolve("training.lock");
        try (FileChannel file = FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                FileLock _ = file.lock()) {
            if (!member.hasAotCache()) {
                Path next = member.home().resolve("training.aot");
                new AotTraining(member.java(List.of())).write(next);
                Files.move(next, member.aotCache(), StandardCopyOption.ATOMIC_MOVE);
            }
        }
    }
}
