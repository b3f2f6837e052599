// SPDX-License-Identifier: Apache-2.0
package net.statemesh.join;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import net.statemesh.api.node.NodeGrant;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Word;
import net.statemesh.join.client.EnrollmentClient;
import net.statemesh.join.client.NodeFolder;
import net.statemesh.join.grant.GrantStore;
import net.statemesh.join.grant.NodeTerms;
import net.statemesh.join.grant.RestoredMachines;
import net.statemesh.join.grant.RestoredMachines.Witness;
import net.statemesh.join.protocol.Allocatable;
import net.statemesh.join.protocol.InvitationToken;
import net.statemesh.join.protocol.Messages;
import net.statemesh.mesh.membership.Grant;
import net.statemesh.mesh.membership.Membership;
import net.statemesh.mesh.state.MeshFolder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The zone's state is that of the backup: the nodes a and b, and an unused invitation. */
class RestoredMachinesTest {
    private TestZone zone;
    private GrantStore store;
    private RestoredMachines restored;
    private Path folder;

    @BeforeEach
    void start(@TempDir Path temporary) throws Exception {
        folder = temporary;
        zone = new TestZone(folder);
        store = new GrantStore(zone.administrator);
        restored = new RestoredMachines(zone.administrator, zone.now::get);
        enroll("a", 1);
        enroll("b", 2);
        invite("unused");
    }

    @AfterEach
    void stop() {
        zone.close();
    }

    @Test
    void whatAMemberRemembersIsRevokedAgain() throws IOException {
        MeshFolder mesh = new MeshFolder(folder);
        mesh.save(
                new Membership(1_000_000, List.of(grant("a")), Set.of(grant("b").id())));
        String group = NodeGrant.ID_GROUP_PREFIX + grant("b").id();

        assertThat(Witness.inFile(mesh.membershipFile()).applyTo(restored)).containsExactly("b");

        assertThat(revoked()).containsExactly("b", "unused");
        assertThat(store.revokedGroups()).containsExactly(group);
        assertThat(zone.administrator.nodes().withName("b").get()).isNull();
    }

    @Test
    void nothingChangesWithoutACredibleWitness() throws IOException {
        assertRefused(Witness.inMesh(folder), "does not know which nodes were revoked");
        assertRefused(Witness.naming(Set.of("a", "c")), "names 'c'");
        new MeshFolder(folder).save(new Membership(1, List.of(grant("a")), Set.of()));
        assertRefused(Witness.inMesh(folder), "older than the backup");
        new MeshFolder(folder).save(new Membership(1_000_000, List.of(), Set.of()));
        assertRefused(Witness.inMesh(folder), "another zone");
    }

    @Test
    void confirmedNodesStay() {
        assertThat(Witness.inApi(zone.administrator).applyTo(restored)).isEmpty();
        assertThat(revoked()).containsExactly("unused");

        assertThat(Witness.naming(Set.of("b")).applyTo(restored)).containsExactly("a");
    }

    private void assertRefused(Witness witness, String words) {
        assertThatThrownBy(() -> witness.applyTo(restored)).hasMessageContaining(words);
        assertThat(revoked()).isEmpty();
    }

    private Stream<String> revoked() {
        return Stream.of("a", "b", "unused")
                .filter(name -> store.find(name).orElseThrow().revocation().isPresent());
    }

    private Grant grant(String name) {
        return store.find(name).orElseThrow().grant().orElseThrow();
    }

    private InvitationToken invite(String name) {
        InvitationToken token = InvitationToken.random();
        zone.nodes.invite(
                name, NodeTerms.of(token, zone.now.get().plusSeconds(3_600), "", Map.of(), Allocatable.LARGEST));
        return token;
    }

    private void enroll(String name, int number) throws IOException {
        new EnrollmentClient(zone.servers, zone.authority.certificate(), zone.now::get)
                .enroll(
                        new Messages.Enroll(
                                name,
                                invite(name),
                                new NodeFolder(folder.resolve(name)).certificateRequest(),
                                Base64.getEncoder().encodeToString(new Word(number, 7, 7, 7).toBytes()),
                                new Allocatable(8000, 16L << 30),
                                Map.of()),
                        SigningKey.of(Word.of(number)));
    }
}
