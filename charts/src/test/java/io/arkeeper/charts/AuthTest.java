package io.arkeeper.charts;

import static io.arkeeper.charts.InProcessHelm.HELM;
import static io.arkeeper.charts.Release.MYZK;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Authentication settings that cannot work are refused before anything is installed, and Secrets are mounted. */
class AuthTest {

    private static final String KERBEROS =
            "kerberos: {keytabSecret: keys, principal: zookeeper/_HOST@EXAMPLE.COM, krb5Conf: '[libdefaults]'}";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    auth: {required: true} | auth.required is true, but clients have no way to authenticate; set applications, auth.users.existingSecret, auth.kerberos.keytabSecret, or tls.enabled with tls.clientAuth need or want
                    {auth: {required: true}, tls: {enabled: true, clientAuth: none}} | auth.required is true, but clients have no way to authenticate; set applications, auth.users.existingSecret, auth.kerberos.keytabSecret, or tls.enabled with tls.clientAuth need or want
                    auth: {kerberos: {principal: zookeeper/a@B, krb5Conf: c}} | auth.kerberos.keytabSecret is empty, but other values of auth.kerberos are set; set it, or remove the others
                    auth: {quorum: {existingSecret: a, user: ""}} | auth.quorum.user is empty, expected a key of the Secret in auth.quorum.existingSecret, such as member; set it
                    auth: {users: {existingSecret: a}, quorum: {existingSecret: a}} | auth.quorum.existingSecret and auth.users.existingSecret are both a, expected two Secrets, because a user's password would also work for a member; create another one
                    auth: {rootAcl: ['sasl:admin:cdrwa']} | auth.rootAcl[0] is sasl:admin:cdrwa, but clients have no way to authenticate with sasl; set auth.users.existingSecret or auth.kerberos.keytabSecret, or remove it
                    auth: {rootAcl: ['world:anyone:r', 'x509:CN=a:cdrwa']} | auth.rootAcl[1] is x509:CN=a:cdrwa, but clients have no way to authenticate with x509; set tls.enabled with tls.clientAuth need or want, or remove it
                    extraConfig: {zookeeper.superUser.2: admin} | extraConfig.zookeeper.superUser.2 cannot be set; remove it, the superuser exists only inside the member's process
                    extraConfig: {enforce.auth.schemes: digest} | extraConfig.enforce.auth.schemes cannot be set; remove it, set auth.required instead
                    extraVolumeMounts: [{name: a, mountPath: /etc/arkeeper-auth/users}] | extraVolumeMounts[0].mountPath is /etc/arkeeper-auth/users, expected a path outside /etc/arkeeper-auth, which the member uses itself; choose another
                    """)
    void settingsThatCannotWork_areRefused(String values, String problem) {
        assertThat(Refusal.problems(HELM, MYZK.with(values))).containsExactly(problem);
    }

    @Test
    void twoMechanismsAtOnce_areRefused() {
        assertThat(Refusal.problems(HELM, MYZK.with("auth: {users: {existingSecret: people}, " + KERBEROS + "}")))
                .containsExactly(
                        "auth.users.existingSecret and auth.kerberos.keytabSecret are both set, expected one of them,"
                                + " because ZooKeeper supports only one of DIGEST-MD5 and Kerberos; remove one of them");
    }

    @Test
    void namesWithoutARealm_areRefusedWithKerberos() {
        assertThat(Refusal.problems(
                        HELM,
                        MYZK.with("{auth: {rootAcl: ['world:anyone:r', 'sasl:admin:cdrwa'], " + KERBEROS
                                + "}, chroots: [{path: /a, acl: ['sasl:b@EXAMPLE.COM:r', 'sasl:b:cdrwa']}]}")))
                .containsExactly(
                        "auth.rootAcl[1] is sasl:admin:cdrwa, expected sasl:NAME@REALM, because names from Kerberos include"
                                + " the realm; add the realm",
                        "chroots[0].acl[1] is sasl:b:cdrwa, expected sasl:NAME@REALM, because names from Kerberos include"
                                + " the realm; add the realm");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{auth: {rootAcl: ['sasl:a:r'], " + KERBEROS
                        + "}, extraConfig: {kerberos.removeRealmFromPrincipal: true}}",
                "{auth: {required: true}, tls: {enabled: true}}",
                "{auth: {required: true, rootAcl: ['x509:CN=a:cdrwa']}, tls: {enabled: true, clientAuth: want}}",
                "{auth: {required: true, users: {existingSecret: people}}, tls: {enabled: true, clientAuth: none}}",
                "{auth: {quorum: {existingSecret: members, mode: accept}}, tls: {enabled: true}}",
                "auth: {rootAcl: ['world:anyone:r']}",
                "auth: {required: true, rootAcl: ['sasl:a@EXAMPLE.COM:cdrwa'], kerberos: {keytabSecret: keys,"
                        + " principal: zookeeper/_HOST@EXAMPLE.COM, krb5Conf: '[libdefaults]'}}"
            })
    void settingsThatWork_areAccepted(String values) {
        assertThatCode(() -> HELM.template(MYZK.with(values))).doesNotThrowAnyException();
    }

    @Test
    void podOfTheTest_isRenderedIfItCanAuthenticate() throws Exception {
        assertThat(kinds("auth: {required: true, " + KERBEROS + "}")).doesNotContain("Pod");
        assertThat(kinds("auth: {" + KERBEROS + "}")).contains("Pod");
        assertThat(kinds("{auth: {required: true, " + KERBEROS + "}, tls: {enabled: true}}"))
                .contains("Pod");
        assertThat(kinds("auth: {required: true, users: {existingSecret: people}}"))
                .contains("Pod");
    }

    private static List<String> kinds(String values) throws Exception {
        return HELM.render(MYZK.with(values)).objects().keySet().stream()
                .map(name -> name.split("/", 2)[0])
                .toList();
    }
}
