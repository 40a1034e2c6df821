package io.arkeeper.member.backup.history;

import static org.apache.zookeeper.server.auth.DigestAuthenticationProvider.generateDigest;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.junit.jupiter.api.Test;

final class AclTextTest {

    @Test
    void aDigestLoginWithoutAColonIsNotShown() throws Exception {
        List<ACL> acl = List.of(
                new ACL(Perms.READ, new Id("digest", generateDigest("ann:SECRET"))),
                new ACL(Perms.READ, new Id("digest", generateDigest("SECRET"))));

        assertThat(AclText.of(acl)).isEqualTo("digest:ann:x:r,digest::x:r");
    }
}
