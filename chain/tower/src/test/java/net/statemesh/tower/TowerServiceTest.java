// SPDX-License-Identifier: Apache-2.0
package net.statemesh.tower;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import net.statemesh.client.ChainState;
import net.statemesh.client.KeyFile;
import net.statemesh.client.TowerRegistry;
import net.statemesh.client.ZoneAttester;
import net.statemesh.contracts.Tower;
import net.statemesh.contracts.TowerRules;
import net.statemesh.evm.transaction.TransactionDraft;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import net.statemesh.machine.FreePorts;
import net.statemesh.machine.Parts;
import net.statemesh.validator.ValidatorConfig;
import net.statemesh.validator.ValidatorProcess;
import net.statemesh.validator.core.ChainRules;
import net.statemesh.validator.core.Protocol;
import net.statemesh.validator.genesis.DevNetwork;
import net.statemesh.validator.genesis.NetworkDescription;
import net.statemesh.validator.genesis.NetworkFile;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Against a real node of a chain whose slots last a second. */
@Tag("slow")
class TowerServiceTest {
    private static final long ROOMY_GAS_PER_SECOND = 100_000_000;
    private static final NetworkDescription.Towers TOWERS = new NetworkDescription.Towers(
            512,
            DevNetwork.coins(1),
            new TowerRules(1, 8, 2, 0, 1, 1, 10, 1_000, 100, DevNetwork.coins(1), Word.of(10_000_000_000_000_000L)));

    @TempDir
    Path folder;

    private final Parts parts = new Parts();
    private final String address = "127.0.0.1:" + FreePorts.several(1).getFirst();
    private final List<String> rpc = List.of("http://" + address);
    private int protocolVersion = Protocol.LATEST;
    private TowerConfig config;
    private Operator operator;

    @BeforeEach
    void describeChain() throws IOException {
        config = config("machine");
        operator = new Operator(config);
        describe(TOWERS, ROOMY_GAS_PER_SECOND);
    }

    @AfterEach
    void stop() {
        parts.close();
    }

    private void describe(NetworkDescription.Towers towers, long targetGasPerSecond) throws IOException {
        List<Address> validator =
                List.of(KeyFile.readOrMake(folder.resolve("validator.key")).address());
        NetworkDescription usual = DevNetwork.of(
                "test", System.currentTimeMillis() / 1000, validator, validator, List.of(operator.address()));
        ChainRules quick = new ChainRules(
                3_000,
                Long.MAX_VALUE,
                100_000_000,
                300,
                targetGasPerSecond,
                usual.rules().minBaseFee(),
                Word.ONE);
        Files.writeString(
                folder.resolve("network.json"),
                NetworkFile.toJson(usual.with(quick, towers).startingAt(protocolVersion)));
    }

    private TowerConfig config(String machine) {
        return new TowerConfig(folder.resolve(machine), rpc, "eu-1", "node-1", null);
    }

    private TowerConfig copy(String... files) throws IOException {
        TowerConfig copy = config("copy");
        for (String file : files) {
            Files.copy(
                    config.folder().resolve(file),
                    Files.createDirectories(copy.folder()).resolve(file));
        }
        return copy;
    }

    private ValidatorProcess startChain() {
        return parts.keep(ValidatorProcess.start(new ValidatorConfig(
                folder.resolve("chain"),
                folder.resolve("network.json"),
                folder.resolve("validator.key"),
                "127.0.0.1:0",
                null,
                List.of(),
                "127.0.0.1:0, " + address,
                null,
                null,
                0,
                0,
                0)));
    }

    private TowerService start(TowerConfig which) {
        return parts.keep(TowerService.start(which));
    }

    private ChainState chain() {
        return new TowerRegistry(rpc).now();
    }

    private long height() {
        return operator.tower(chain()).map(Tower::height).orElse(0L);
    }

    private static void eventually(Runnable check) {
        Awaitility.await()
                .atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofMillis(200))
                .untilAsserted(check::run);
    }

    private static void awaitWord(TowerService service, String word) {
        eventually(() -> assertThat(service.readiness().text()).contains(word));
    }

    private void attest() {
        new ZoneAttester(config.zone(), KeyFile.read(folder.resolve("validator.key")), InstantSource.system())
                .attest(chain(), new ZoneAttester.Keys(Set.of(operator.nodeKey().toString()), Set.of()));
    }

    private void awaitGrowth() {
        long before = height();
        eventually(() -> assertThat(height()).isGreaterThan(before + 1));
    }

    private void assertEachProofWasPaidForOnce() {
        ChainState chain = chain();
        assertThat(chain.nonce(operator.address()))
                .isEqualTo(1 + operator.tower(chain).orElseThrow().height());
    }

    @Test
    void towerOutlivesItsChainsAbsenceItsOwnEndAndTheLossOfItsProofs() throws IOException {
        TowerService service = start(config);
        awaitWord(service, "No chain node responds");
        ValidatorProcess node = startChain();
        awaitGrowth();

        service.close();
        Files.delete(config.folder().resolve("proofs"));
        service = start(config);
        awaitGrowth();

        node.close();
        awaitWord(service, "No chain node responds");
        startChain();
        awaitGrowth();

        eventually(
                () -> assertThat(chain().towers().electionOf("eu-1").elected()).isOne());
        assertThat(operator.tower(chain()).orElseThrow().earnedWei()).isEqualTo(Word.ZERO);
        attest();
        awaitGrowth();
        assertEachProofWasPaidForOnce();
        assertThat(chain().balanceWei(operator.address()))
                .as("proofs earn more than their gas, and one of the ten coins is the bond")
                .isGreaterThan(DevNetwork.coins(9).toBigInteger());
    }

    @Test
    void serviceThatStartsOnVersion1ContinuesAfterTheUpgrade() throws IOException {
        protocolVersion = Protocol.V1;
        describe(TOWERS, ROOMY_GAS_PER_SECOND);
        startChain();
        start(config);

        eventually(() -> assertThat(chain().hasBonds()).isTrue());
        awaitGrowth();
        attest();
        awaitGrowth();
        assertThat(chain().towers().holdingOf(operator.address()).bondWei()).isGreaterThan(Word.ZERO);
    }

    @Test
    void copyOfTheMachineNeitherForksTheTowerNorCostsAnything() throws IOException {
        startChain();
        start(config);
        start(copy(Operator.OPERATOR_KEY, Operator.NODE_KEY));
        awaitGrowth();
        awaitGrowth();

        assertEachProofWasPaidForOnce();
    }

    /** As in succinctlabs/op-succinct#979, one transaction below the base fee held up all later ones of its key. */
    @Test
    void paymentThatIsStuckBelowTheBaseFeeDoesNotHoldUpTheTower() throws IOException {
        registerAndLeaveAPaymentStuck();

        start(config);

        eventually(() -> assertThat(height()).isPositive());
        assertEachProofWasPaidForOnce();
    }

    @Test
    void paymentThatIsStuckDoesNotKeepAnOperatorFromLeaving() throws IOException {
        registerAndLeaveAPaymentStuck();

        operator.leave(chain());

        assertThat(operator.tower(chain()).orElseThrow().stands()).isFalse();
    }

    private void registerAndLeaveAPaymentStuck() throws IOException {
        describe(TOWERS, 2_000); // The price rises with the registration, and takes minutes to fall.
        startChain();
        Word tooLittle = Word.of(chain().node().number("eth_gasPrice"));
        operator.register(chain());
        ChainState chain = chain();
        eventually(() -> assertThat(chain.node().number("eth_gasPrice"))
                .isGreaterThan(tooLittle.toBigInteger().shiftLeft(1)));
        Bytes payment = new TransactionDraft(
                        chain.chainId(),
                        chain.nonce(operator.address()),
                        tooLittle,
                        tooLittle,
                        21_000,
                        Optional.of(operator.nodeKey()),
                        Word.ONE,
                        Bytes.EMPTY)
                .sign(KeyFile.readOrMake(config.folder().resolve(Operator.OPERATOR_KEY)));
        chain.node().call("eth_sendRawTransaction", payment.toString());
    }

    @Test
    void serviceSaysWhatItLacks() throws IOException {
        startChain();
        operator.register(chain());

        awaitWord(start(config("poor")), "has 0 MESH; a tower begins with 2.00");
        awaitWord(start(copy(Operator.OPERATOR_KEY)), "has a tower for another machine");

        operator.leave(chain());
        awaitWord(start(config), "has left at height 0");
        operator.register(chain());
        awaitGrowth();
    }

    @Test
    void chainWithoutTowersIsNamedAsTheCause() throws IOException {
        describe(null, ROOMY_GAS_PER_SECOND);
        startChain();

        awaitWord(start(config), "has no Time Towers");
    }
}
