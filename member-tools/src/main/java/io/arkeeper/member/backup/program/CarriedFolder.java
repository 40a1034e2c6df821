package io.arkeeper.member.backup.program;

import io.arkeeper.core.backup.ProgramLine;
import io.arkeeper.member.backup.store.ObjectStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A folder on the command's machine. Only the files that a replay needs are sent, and none is stored in the pod. */
record CarriedFolder(String path, Dialogue dialogue) implements ObjectStore {

    @Override
    public Optional<byte[]> read(String name) throws IOException {
        return dialogue.ask(ProgramLine.Kind.READ, name).map(Base64.getDecoder()::decode);
    }

    @Override
    public List<String> list(String folder) throws IOException {
        return dialogue.ask(ProgramLine.Kind.LIST, folder).stream()
                .flatMap(names -> Stream.of(names.split("/")))
                .sorted()
                .toList();
    }

    @Override
    public void create(String name, ByteBuffer content) throws IOException {
        throw new IOException(path + " is only read");
    }

    @Override
    public void delete(String name) throws IOException {
        throw new IOException(path + " is only read");
    }

    @Override
    public String toString() {
        return path;
    }
}
