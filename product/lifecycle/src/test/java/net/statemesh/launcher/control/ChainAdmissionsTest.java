// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.statemesh.api.Labels;
import net.statemesh.api.node.NodeStanding;
import net.statemesh.client.ChainClient;
import net.statemesh.client.ChainState;
import net.statemesh.client.KeyFile;
import net.statemesh.client.MissingAdmission;
import net.statemesh.client.Submission;
import net.statemesh.contracts.BondCalls;
import net.statemesh.contracts.ContractsV3;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Address;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.program.ValidatorProgram;
import net.statemesh.machine.FreePorts;
import net.statemesh.validator.ValidatorConfig;
import net.statemesh.validator.ValidatorProcess;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("acceptance")
class ChainAdmissionsTest {
    private static final Address FIRST = Address.ofHex("0x" + "11".repeat(20));
    private static final Address SECOND = Address.ofHex("0x" + "22".repeat(20));

    @Test
    void registryFollowsANodeThatIsReinstalledAndRenamed(@TempDir Path root) throws IOException {
        ZoneFolder folder = new ZoneFolder(root);
        new ValidatorProgram()
                .onControlMachine(TestMachines.established(root, Instant.now()))
                .getFirst()
                .configure();
        Path home = folder.chain().resolve("validator-1");
        List<String> addresses =
                FreePorts.several(2).stream().map(port -> "127.0.0.1:" + port).toList();
        try (ValidatorProcess _ = ValidatorProcess.start(new ValidatorConfig(
                home,
                folder.network(),
                home.resolve("validator.key"),
                addresses.getFirst(),
                null,
                List.of(),
                addresses.getLast(),
                null,
                null,
                0,
                0,
                0))) {
            ChainClient chain = new ChainClient("http://" + addresses.getLast());
            ChainAdmissions admissions =
                    new ChainAdmissions(new ZoneAuthority(chain, KeyFile.read(folder.accountKey()), "z"));

            admissions.apply(Map.of("a", FIRST));
            assertThat(MissingAdmission.of(ChainState.at(chain), "z", "a", FIRST, FIRST))
                    .isEmpty();
            admissions.apply(Map.of("a", SECOND));
            admissions.apply(Map.of("b", SECOND));

            assertThat(MissingAdmission.of(ChainState.at(chain), "z", "a", FIRST, FIRST))
                    .isPresent();
            assertThat(MissingAdmission.of(ChainState.at(chain), "z", "b", SECOND, SECOND))
                    .isEmpty();

            assertServiceAndBondsFollowTheNodes(chain, KeyFile.read(folder.accountKey()), admissions);
        }
    }

    private static void assertServiceAndBondsFollowTheNodes(
            ChainClient chain, SigningKey owner, ChainAdmissions admissions) {
        Address bonded = owner.address();
        Submission lock = new Submission(
                chain::call,
                owner,
                Optional.of(ContractsV3.BONDS.address()),
                BigInteger.TEN,
                BondCalls.lock(ChainState.at(chain).chainId(), bonded, "z", owner, 0));
        chain.awaitReceipt(lock.send(lock.estimate(0)));
        admissions.apply(Map.of("c", bonded));
        ChainAttestations attestations = ChainAttestations.asOwner("z", owner, () -> ChainState.at(chain));
        long nonce = ChainState.at(chain).nonce(owner.address());

        attestations.apply(
                List.of(
                        node(FIRST, "vouched", "True", ""),
                        node(Address.ZERO, "vouched", "False", ""),
                        node(SECOND, "measured", "True", ""),
                        node(bonded, "measured", "True", "")),
                () -> {});
        assertThat(ChainState.at(chain).registry().attestationOf("z").serving())
                .containsExactlyInAnyOrder(FIRST, bonded);

        Awaitility.await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
            attestations.apply(List.of(node(bonded, "probation", "True", "too little CPU")), () -> {});
            assertThat(ChainState.at(chain).registry().attestationOf("z").serving())
                    .isEmpty();
        });
        assertThat(ChainState.at(chain).nonce(owner.address()))
                .as("the owner only appoints")
                .isEqualTo(nonce + 1);

        new ChainAdmissions(new ZoneAuthority(chain, owner, "z")).apply(Map.of());
        ChainState state = ChainState.at(chain);
        assertThat(state.bonds().bondOf("z", bonded).orElseThrow().isReturnable(state.time()))
                .isTrue();
    }

    private static Node node(Address key, String tier, String ready, String failure) {
        NodeStanding standing = new NodeStanding(new NodeStanding.Capacity(1, 1, 1, 1), failure, 1, 1, 0, List.of());
        return new NodeBuilder()
                .withNewMetadata()
                .addToLabels(Labels.NODE_KEY, key.toString())
                .addToLabels("statemesh.net/trust", tier)
                .addToAnnotations(NodeStanding.ANNOTATION, standing.text())
                .endMetadata()
                .withNewStatus()
                .addNewCondition()
                .withType("Ready")
                .withStatus(ready)
                .endCondition()
                .endStatus()
                .build();
    }
}
