package io.arkeeper.cli.operation.repair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.arkeeper.cli.ensemble.HttpGet;
import io.arkeeper.cli.ensemble.PodProcess;
import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.testing.HeardSentences;
import io.arkeeper.cli.testing.NoEnsemble;
import io.arkeeper.core.json.Tree;
import io.arkeeper.core.report.MemberReport;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PipedInputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class MemberCopiesTest {

    private static final HttpGet.Answer OF_AN_OLD_MEMBER = new HttpGet.Answer(404, "nothing at this path");

    private final HeardSentences said = new HeardSentences();

    /** As in a pod, where the end of the output is an error unless the exit code is 0. */
    private record Ended(int code) implements PodProcess {

        @Override
        public OutputStream input() {
            return OutputStream.nullOutputStream();
        }

        @Override
        public InputStream output() {
            return code == 0 ? InputStream.nullInputStream() : new PipedInputStream();
        }

        @Override
        public OptionalInt exitCode(Duration timeout) {
            return OptionalInt.of(code);
        }

        @Override
        public void close() {
            // nothing is open
        }
    }

    /** A member with one answer, whose programs end with one exit code. */
    private static final class OneMember extends NoEnsemble {
        private final HttpGet.Answer answer;
        private final int exitCode;

        OneMember(HttpGet.Answer answer, int exitCode) {
            this.answer = answer;
            this.exitCode = exitCode;
        }

        @Override
        public List<String> pods() {
            return List.of("zk-0");
        }

        @Override
        public HttpGet.Answer get(String pod, String path, Duration timeout) {
            return answer;
        }

        @Override
        public HttpGet.Answer getControl(String pod, int controlPort, String path, Duration timeout) {
            return answer;
        }

        @Override
        public PodProcess java(String pod, List<String> arguments) {
            assertThat(arguments).endsWith("check", "/data/set-aside");
            return new Ended(exitCode);
        }
    }

    private void requireKept(HttpGet.Answer answer, int exitCode) {
        MemberReport member = Tree.strict(Map.of("name", "zk-0", "disk", Map.of("path", "/data")))
                .as(MemberReport.class);
        new MemberCopies(new OneMember(answer, exitCode)).requireKept(List.of(member), said);
    }

    @Test
    void aMemberWithoutRoomStopsTheCommand() {
        assertThatThrownBy(() -> requireKept(new HttpGet.Answer(200, "{\"refusal\": \"no room\"}"), 0))
                .isInstanceOf(CommandFailure.class)
                .hasMessage("zk-0: no room. Nothing was changed");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 6})
    void anOldMemberThatWouldReplaceItsCopyStopsTheCommand(int soundOrDamaged) {
        assertThatThrownBy(() -> requireKept(OF_AN_OLD_MEMBER, soundOrDamaged))
                .isInstanceOf(CommandFailure.class)
                .hasMessageContaining("'mv -T /data/set-aside /data/set-aside-1'");
    }

    @Test
    void anOldMemberWithoutACopyDoesNot_andOneThatCannotBeCheckedIsNamed() {
        requireKept(OF_AN_OLD_MEMBER, 2);
        assertThat(said.all()).isEmpty();

        requireKept(OF_AN_OLD_MEMBER, 137);
        assertThat(said.all())
                .singleElement()
                .asString()
                .startsWith("warning: zk-0 replaces earlier data in /data/set-aside");
    }
}
