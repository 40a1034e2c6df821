package io.arkeeper.member.record;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.core.election.EnsembleRecord;
import io.arkeeper.core.json.Tree;
import io.arkeeper.core.json.UnusableContent;
import java.io.IOException;
import java.util.Optional;

/** The place of the ensemble's record. Each call takes a few seconds at most. */
public interface RecordStore {

    /** @param version changes with each write */
    record Stored(String text, String version) {

        /** Empty if the text is empty, or no record. */
        public Optional<EnsembleRecord> record() {
            try {
                return Optional.ofNullable(text.isBlank() ? null : JSON.std.mapFrom(text))
                        .map(fields -> Tree.strict(fields).as(EnsembleRecord.class));
            } catch (IOException | UnusableContent e) {
                return Optional.empty();
            }
        }
    }

    Stored read() throws IOException;

    /** @throws IOException also if the store has changed since {@code before} was read */
    void replace(Stored before, String text) throws IOException;
}
