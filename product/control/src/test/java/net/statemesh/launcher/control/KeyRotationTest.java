// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.client.Config;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import net.statemesh.api.SystemNames;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.node.ZoneAddresses;
import net.statemesh.identity.Identity;
import net.statemesh.identity.PemFiles;
import net.statemesh.identity.PermittedDomains;
import net.statemesh.identity.Subject;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.pki.ZoneIdentity;
import net.statemesh.launcher.registry.RegistryTokens;
import net.statemesh.machine.FileTree;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeyRotationTest {
    private static final Clock CLOCK = Clock.systemUTC();
    private static final ZoneIdentity ROUTER = ZoneIdentity.client("ingress", new Subject("statemesh:ingress"));
    private static final ZoneIdentity MASTER =
            ZoneIdentity.client("zone-master", new Subject("statemesh:master", SystemNames.MASTERS_GROUP));

    @TempDir
    Path root;

    private ControlMachine machine;
    private ZoneFolder folder;
    private KeyRotation keys;

    @BeforeEach
    void createZone() throws IOException {
        machine = create("first");
        folder = machine.folder();
        keys = KeyRotation.generate(folder, CLOCK);
    }

    /** Kamaji 315 and kubeadm 2027 left the old CA in kubeconfigs. */
    @Test
    void neighbouringPhasesAcceptEachOtherAndTheLastRefusesTheOldKeys() throws IOException {
        Map<String, String> authorities = Map.of(
                "admin",
                "zone-ca",
                "etcd-server",
                "etcd-ca",
                "etcd-client",
                "etcd-ca",
                "front-proxy-client",
                "front-proxy-ca",
                "service-accounts",
                "service-accounts",
                "public-ca",
                "public-ca");
        ZoneFolder old = enter(RotationPhase.STAGED);
        ZoneFolder trusting = enter(RotationPhase.TRUSTING);
        ZoneFolder issuing = enter(RotationPhase.ISSUING);
        assertThat(folder.caCertificate()).hasSameTextualContentAs(issuing.certificate("public-ca"));
        for (Path kubeconfig : List.of(folder.kubeconfig(), machine.kubeconfig("ingress"))) {
            assertThat(Base64.getDecoder()
                            .decode(Config.fromKubeconfig(kubeconfig.toFile()).getCaCertData()))
                    .isEqualTo(Files.readAllBytes(issuing.certificate("zone-ca")));
        }
        ZoneFolder retiring = enter(RotationPhase.RETIRING);

        authorities.forEach((identity, authority) -> {
            assertThat(List.of(
                            accepts(old, authority, trusting, identity),
                            accepts(trusting, authority, old, identity),
                            accepts(trusting, authority, issuing, identity),
                            accepts(issuing, authority, old, identity),
                            accepts(issuing, authority, retiring, identity)))
                    .as(identity)
                    .containsOnly(true);
            assertThat(accepts(retiring, authority, issuing, identity))
                    .as(identity)
                    .isEqualTo(!identity.equals("public-ca"));
            assertThat(accepts(retiring, authority, old, identity)).as(identity).isFalse();
        });
        for (String seenByNodes : List.of("kube-apiserver", "zone-master")) {
            assertThat(accepts(old, "zone-ca", issuing, seenByNodes)).isTrue();
            assertThat(accepts(retiring, "zone-ca", retiring, seenByNodes)).isTrue();
        }
        assertThat(retiring.certificate("ingress")).hasSameTextualContentAs(trusting.certificate("ingress"));
        assertThat(PermittedDomains.of(
                        PemFiles.readCertificates(folder.caCertificate()).getFirst()))
                .containsExactly("test.example.com");
        assertThat(trusting.pki().resolve("encryption.yaml")).content().containsSubsequence("key-1,", keys.id());
        assertThat(issuing.pki().resolve("encryption.yaml")).content().containsSubsequence(keys.id(), "key-1,");
    }

    @Test
    void anInterruptedWriteIsRepairedAndASecondRotationFollows() throws IOException {
        RegistryTokens.configuration(folder, "localhost:1");
        ZoneFolder before = enter(RotationPhase.ISSUING);
        ZoneFolder after = enter(RotationPhase.RETIRING);
        Files.writeString(folder.key("zone-ca"), Files.readString(before.key("zone-ca")));
        issue(machine);

        assertThat(folder.key("zone-ca")).hasSameTextualContentAs(after.key("zone-ca"));
        assertThat(folder.key("registry-token")).hasSameTextualContentAs(after.key("registry-token"));
        assertThat(accepts(folder, "registry-token", before, "registry-token")).isFalse();

        String first = keys.id();
        assertThat(keys.save(folder, RotationPhase.FINISHED, true).export()).doesNotContain("PRIVATE KEY");
        keys = KeyRotation.generate(folder, CLOCK);
        enter(RotationPhase.TRUSTING);
        assertThat(folder.pki().resolve("encryption.yaml"))
                .content()
                .contains(first, keys.id())
                .doesNotContain("key-1,");
    }

    @Test
    void onlyTheNewKeysCanOrderOrConfirmAPhase() throws IOException {
        String order = keys.proof("order.a", RotationPhase.RETIRING);
        assertThat(keys.proven(Map.of("order.a", order), "order.a")).contains(RotationPhase.RETIRING);
        assertThat(keys.proven(Map.of("confirmation.a", order), "confirmation.a"))
                .isEmpty();
        assertThat(KeyRotation.generate(folder, CLOCK).proven(Map.of("order.a", order), "order.a"))
                .isEmpty();
    }

    @Test
    void importRefusesOtherZonesAndDamagedInputAndNeverGoesBack() throws IOException {
        byte[] exported = keys.export().getBytes(StandardCharsets.UTF_8);
        ZoneFolder other = create("other").folder();
        assertThatThrownBy(() -> KeyRotation.receive(other, exported)).hasMessageContaining("another zone");
        assertThatThrownBy(() -> KeyRotation.receive(folder, Arrays.copyOf(exported, exported.length - 9)))
                .hasMessageContaining("whole output")
                .hasNoCause();
        assertThat(KeyRotation.in(folder)).isEmpty();

        KeyRotation.receive(folder, exported);
        assertThat(KeyRotation.in(folder)).contains(keys);
        KeyRotation later = keys.save(folder, RotationPhase.ISSUING, true);
        KeyRotation.receive(folder, exported);
        assertThat(KeyRotation.in(folder)).contains(later);
    }

    private static boolean accepts(ZoneFolder verifier, String authority, ZoneFolder holder, String identity) {
        return PemFiles.readCertificates(verifier.certificate(authority)).stream()
                .anyMatch(Identity.load(holder.certificate(identity), holder.key(identity))::isIssuedBy);
    }

    /** Returns a copy of the machine's keys in that phase. */
    private ZoneFolder enter(RotationPhase phase) throws IOException {
        keys.save(folder, phase, false);
        issue(machine);
        ZoneFolder copy = new ZoneFolder(root.resolve(phase.name()));
        Files.createDirectories(copy.pki());
        for (Path file : FileTree.entries(folder.pki())) {
            Files.copy(file, copy.pki().resolve(file.getFileName()));
        }
        return copy;
    }

    private ControlMachine create(String name) throws IOException {
        ControlRecord record = new ControlRecord(
                ControlRecord.FORMAT,
                ControlRecord.Phase.CREATING,
                ControlMember.numbered(name, 1, "192.0.2.1", ZoneAddresses.DEFAULT),
                false,
                new ZoneSettings("test", "example.com", 443, 80, ""),
                ZoneAddresses.DEFAULT.toString(),
                false,
                "",
                List.of());
        ControlMachine created = new ControlMachine(new ZoneFolder(root.resolve(name)), record);
        issue(created);
        return created.save(record.withPhase(ControlRecord.Phase.ESTABLISHED));
    }

    private static void issue(ControlMachine target) throws IOException {
        ControlPki.ensure(
                target,
                Stream.of(
                                new EtcdComponent(target).identities(),
                                new ApiServerComponent(target).identities(),
                                List.of(ROUTER, MASTER))
                        .flatMap(List::stream)
                        .toList(),
                CLOCK);
    }
}
