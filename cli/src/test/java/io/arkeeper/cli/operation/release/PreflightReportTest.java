package io.arkeeper.cli.operation.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.cli.kube.preflight.Check;
import io.arkeeper.testing.JsonFields;
import java.util.List;
import org.junit.jupiter.api.Test;

final class PreflightReportTest {

    @Test
    void thePageListsItsFields() {
        PreflightReport report = new PreflightReport(List.of(new Check.Ok("nodes", "three")));

        assertThat(JsonFields.of(report.toMap())).isEqualTo(JsonFields.documented("preflight"));
    }
}
