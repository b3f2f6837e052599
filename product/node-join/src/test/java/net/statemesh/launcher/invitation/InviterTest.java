// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.invitation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.Secret;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InviterTest {
    @Test
    void serversVersionTellsHowToJoinAndTheOwnEngineIsRefused() {
        assertThat(Inviter.agentFor("v1.20.2")).isEqualTo(Invitation.Agent.KUBELET);
        assertThat(Inviter.agentFor("v1.30.6+k3s1")).isEqualTo(Invitation.Agent.K3S);
        assertThatThrownBy(() -> Inviter.agentFor("v1.32.0+statemesh"))
                .hasMessageContaining("no other machine can join it");
    }

    @Test
    void labelsSatisfyTheZonesSelectorAsFarAsAKubeletMaySetThem() {
        NodeLabels labels = NodeLabels.satisfying(
                "zone=prod,zone,ssd,!old,tier!=db,node-role.kubernetes.io/worker,node.kubernetes.io/pool=a");
        assertThat(labels.own()).isEqualTo(Map.of("zone", "prod", "ssd", "", "node.kubernetes.io/pool", "a"));
        assertThat(labels.reserved()).containsOnlyKeys("node-role.kubernetes.io/worker");
        assertThat(NodeLabels.satisfying("").own()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "127.0.0.1,true",
        "[::1],true",
        "0.0.0.0,true",
        "localhost,true",
        "chain.default.svc,true",
        "192.0.2.7,false",
        "example.net,false"
    })
    void addressesThatOnlyTheAdministratorOrTheClusterReachAreKnown(String host, boolean local) {
        assertThat(Addresses.isLocal(URI.create("https://" + host + ":6443"))).isEqualTo(local);
    }

    @Test
    void tokenExpiresWithTheInvitationAndAllGoesWithTheZone() {
        Admission admission = new Admission("uid");
        Secret token = admission.token(Invitations.toProd());
        assertThat(token.getStringData()).containsEntry("expiration", "2030-01-31T12:00:00Z");
        assertThat(Stream.concat(admission.rights().stream(), Stream.of(token)))
                .allMatch(each -> each.hasOwnerReferenceFor("uid"));
    }

    @Test
    void k3sKnowsALoneAuthorityByItsTextAndAChainByItsRoot() throws GeneralSecurityException {
        String pem = Invitations.toProd().authority().pem();
        assertThat(new ClusterAuthority(pem).k3sHash()).isEqualTo(sha256(pem.getBytes(StandardCharsets.US_ASCII)));
        assertThat(new ClusterAuthority(pem + pem).k3sHash())
                .isEqualTo(sha256(Invitations.AUTHORITY.certificate().getEncoded()));
    }

    private static String sha256(byte[] bytes) throws GeneralSecurityException {
        return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
    }
}
