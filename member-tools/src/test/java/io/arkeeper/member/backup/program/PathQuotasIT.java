package io.arkeeper.member.backup.program;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.TreeMap;
import org.apache.zookeeper.Quotas;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.cli.DelQuotaCommand;
import org.junit.jupiter.api.Test;

/** {@code restore --path} of quotas. */
final class PathQuotasIT extends PathRestoreFixture {

    /** With their folders, limits and usage. */
    private Map<String, String> quotas(String path) throws Exception {
        Map<String, String> znodes = new TreeMap<>();
        if (client.exists(Quotas.quotaPath(path), false) != null) {
            for (String each : ZKUtil.listSubTreeBFS(client, Quotas.quotaPath(path))) {
                byte[] data = client.getData(each, false, null);
                znodes.put(each, data == null ? "" : new String(data, UTF_8));
            }
        }
        return znodes;
    }

    @Test
    void quotasThatWereDeletedChangedOrAdded_areAsInTheBackup_withTheirUsage() throws Exception {
        create("/q", "/q/a", "/q/a/gone", "/q/a/gone/x", "/q/changed", "/q/b", "/q/b/added", "/outside");
        client.setData("/q/a/gone/x", new byte[7], -1);
        setQuota("/q/a/gone", 4);
        setQuota("/q/changed", 5);
        long moment = mark();
        Map<String, String> wanted = quotas("/q");
        DelQuotaCommand.delQuota(client, "/q/a/gone", null);
        ZKUtil.deleteRecursive(client, "/q/a");
        setQuota("/q/changed", 50);
        create("/q/changed/x");
        setQuota("/q/b/added", 6);
        setQuota("/outside", 7);

        String lines = restore("/q", moment);

        assertThat(quotas("/q")).isEqualTo(wanted).containsValue("count=2,bytes=7");
        assertThat(lines).contains("set the quota of /q/a/gone (", "delete the quota of /q/b/added (", "RESULT");
        assertThat(quotas("/outside")).hasSize(3);
        assertThat(restore("/q", moment)).contains("RESULT {\"changes\":0}");
        client.delete("/q/a/gone/x", -1);
        assertThat(quotas("/q/a/gone")).containsValue("count=1,bytes=0");
    }

    @Test
    void aQuotaAboveThePath_comesBackWithItsZnode_andIsOtherwiseNamed() throws Exception {
        create("/above", "/above/app", "/nested", "/nested/app");
        setQuota("/above", 4);
        setQuota("/nested/app", 4);
        long moment = mark();
        Map<String, String> wanted = quotas("/above");
        DelQuotaCommand.delQuota(client, "/above", null);
        ZKUtil.deleteRecursive(client, "/above");
        DelQuotaCommand.delQuota(client, "/nested/app", null);
        setQuota("/nested", 9);
        Map<String, String> outer = quotas("/nested");

        assertThat(restore("/above/app", moment)).contains("RESULT");
        assertThat(quotas("/above")).isEqualTo(wanted);
        assertThat(restore("/nested/app", moment))
                .contains(
                        "cannot restore the quota of /nested: it also limits znodes outside /nested/app",
                        "cannot restore the quota of /nested/app: quotas cannot be nested",
                        "FAILED");
        assertThat(quotas("/nested")).isEqualTo(outer);
        assertThat(restore("/nested", moment)).contains("RESULT");
        assertThat(quotas("/nested")).hasSize(4).containsKey(Quotas.limitPath("/nested/app"));
    }
}
