package io.arkeeper.core.auth;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AclSecretsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            world:anyone:rauth:me:a:r:cdrwaip:10.0.0.1:r | world:anyone:rauth::cdrwaip:10.0.0.1:r
            [auth:me:a b:31, world:anyone:1] | [auth::31, world:anyone:1]
            digest:test:qUqP5cyxm6YcTAhz05Hph5gvu9M=:r | digest::x:r
            digest:me:qUqP5cyxm6YcTAhz05Hph5gvu9M=:r | digest:me:qUqP5cyxm6YcTAhz05Hph5gvu9M=:r
            sasl:oauth:cdrwaworld:anyone:rauth::r | sasl:oauth:cdrwaworld:anyone:rauth::r
            """)
    void passwordsGo_andTheOtherEntriesStay(String acl, String shown) {
        assertThat(AclSecrets.removedFrom(acl)).isEqualTo(shown);
    }
}
