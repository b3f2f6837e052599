// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import net.statemesh.cli.Environment;
import net.statemesh.client.ChainClient;
import net.statemesh.client.ChainState;
import net.statemesh.client.KeyFile;
import net.statemesh.client.Submission;
import net.statemesh.client.ZoneAttester;
import net.statemesh.contracts.BondCalls;
import net.statemesh.contracts.ContractsV3;
import net.statemesh.contracts.RegistryCalls;
import net.statemesh.contracts.RegistryEntry;
import net.statemesh.contracts.StakingCalls;
import net.statemesh.contracts.TowerRules;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import net.statemesh.launcher.Main;
import net.statemesh.launcher.control.ZoneAuthority;
import net.statemesh.machine.FreePorts;
import net.statemesh.tower.Operator;
import net.statemesh.tower.TowerConfig;
import net.statemesh.validator.ValidatorConfig;
import net.statemesh.validator.ValidatorProcess;
import net.statemesh.validator.core.ChainRules;
import net.statemesh.validator.core.Protocol;
import net.statemesh.validator.genesis.DevNetwork;
import net.statemesh.validator.genesis.NetworkDescription;
import net.statemesh.validator.genesis.NetworkFile;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands for keys, stake and the registry on a real chain. In a command, {@code @} stands for the test's directory. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ContractCommandsTest {
    private final String address = "127.0.0.1:" + FreePorts.several(1).getFirst();
    private final String rpc = "http://" + address;
    private Path folder;
    private ValidatorProcess chain;

    @BeforeAll
    void start(@TempDir Path temporary) throws IOException {
        folder = temporary;
        List<Address> governor = List.of(Address.ofHex(ok("chain keys new @account.key --unencrypted")));
        NetworkDescription usual = DevNetwork.of("test", System.currentTimeMillis() / 1000, governor, governor);
        NetworkDescription quick = new NetworkDescription(
                usual.name(),
                usual.chainId(),
                usual.startSeconds(),
                new ChainRules(1_000, Long.MAX_VALUE, 100_000_000, 500, 100_000_000, Word.ONE, DevNetwork.coins(1)),
                new StakingCalls.Settings(governor.getFirst(), DevNetwork.coins(1), 100, 15, 2_000, 1_000, 2),
                usual.founders(),
                usual.balances(),
                null,
                new NetworkDescription.Towers(
                        512,
                        Word.ONE,
                        new TowerRules(3_600, 2, 6, 5_000, 5_000, 1, 100, 64, 1, DevNetwork.coins(1), Word.ONE)));
        Path network = Files.writeString(
                folder.resolve("network.json"), NetworkFile.toJson(quick.startingAt(Protocol.LATEST)));
        ok("chain keys new @next.key --unencrypted");
        chain = ValidatorProcess.start(new ValidatorConfig(
                folder.resolve("chain"),
                network,
                folder.resolve("account.key"),
                "127.0.0.1:0",
                null,
                List.of(),
                address,
                null,
                null,
                0,
                0,
                0,
                0,
                folder.resolve("next.key")));
        ok("chain regions create europe");
    }

    @AfterAll
    void stop() {
        chain.close();
    }

    private String run(int exitCode, String command) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Environment environment = new Environment(
                Map.of("ETH_RPC_URL", rpc, "STATEMESH_DATA", folder.toString()),
                folder,
                InputStream.nullInputStream(),
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8),
                false,
                false,
                false);
        String[] words = Stream.of(command.split(" ", -1))
                .map(word -> word.replace("@", folder + "/"))
                .toArray(String[]::new);
        assertThat(Main.command(environment, words)).as("%s: %s", command, err).isEqualTo(exitCode);
        return (exitCode == 0 ? out : err).toString(StandardCharsets.UTF_8).strip();
    }

    private String ok(String command) {
        return run(0, command);
    }

    private String fundedAccount(String file) {
        String account = ok("chain keys new --unencrypted @" + file);
        ok("chain send " + account + " 100");
        return account;
    }

    private ChainState state() {
        return ChainState.at(new ChainClient(rpc));
    }

    @Test
    @Tag("slow")
    void nodeIsAdmittedByTheCommandThatItsErrorNamesAndEarnsForAnotherKey() {
        String owner = fundedAccount("owner");
        Operator node = new Operator(new TowerConfig(folder.resolve("box"), List.of(rpc), "eu-1", "box", null));
        String status = "node status box --zone eu-1 --rpc " + rpc;
        ok("chain send " + node.address() + " 3");
        assertThatThrownBy(() -> node.register(state())).hasMessageContaining("not in the chain's registry");
        ok(
                "chain zones create eu-1 --region europe --range 10.64.0.0/16 --range fd00:1::/48 --endpoint https://eu-1.example --owner "
                        + owner);
        ok("chain zones accept eu-1 --key @owner");
        ok(remedy(node));
        assertThat(run(1, remedy(node))).contains("NotAuthorized", "required " + owner);
        ok(remedy(node) + " --key @owner");
        node.register(state());

        assertThat(ok("chain zones list -o wide"))
                .containsSubsequence(
                        "eu-1", "europe", "live", owner, "10.64.0.0/16,fd00:1::/48", "https://eu-1.example");
        assertThat(run(1, "chain zones create eu-2 --region europe --range 10.0.0.0/8"))
                .contains("RangeOverlaps", "eu-1");
        assertThat(ok("chain zones list -o name")).isEqualTo("eu-1");
        ok("chain tower offer " + node.address() + " " + owner + " --key @box/operator.key");
        ok("chain tower accept " + node.address() + " --key @owner");
        assertThat(ok(status)).contains("100% in its next election", owner + " · bond 1 MESH");
        assertThat(ok(status)).contains("no · the zone has not attested");
        ok("chain zones attester eu-1 " + fundedAccount("attester") + " --key @owner");
        attest("attester", node.nodeKey());
        assertThat(ok(status)).containsPattern("Rewarded:? +yes");
        ok("chain zones revoke eu-1 box --key @owner");
        assertThat(ok(status)).contains(" 0% in its next election", "has revoked", remedy(node));
        ok("chain tower retire " + node.address() + " --yes --key @owner");
        assertThat(ok("chain account --key @owner")).contains("100.99");
        assertOnlyTheCurrentDelegateAdmits(owner);
        assertBondIsReturnedAfterARevocation();
    }

    private void assertOnlyTheCurrentDelegateAdmits(String owner) {
        String delegate = fundedAccount("delegate");
        Address key = Address.ofHex("0x" + "33".repeat(20));
        ZoneAuthority zone = new ZoneAuthority(new ChainClient(rpc), KeyFile.read(folder.resolve("delegate")), "eu-1");
        List<Bytes> admission = List.of(RegistryCalls.admit("eu-1", "rack", key));
        assertThatThrownBy(() -> zone.send("admit", admission)).hasMessageContaining("NotAuthorized");
        assertThat(run(1, "chain zones delegate eu-1 " + delegate + " --key @delegate"))
                .contains("owns no zone");

        ok("chain zones delegate eu-1 " + delegate + " --key @owner");
        zone.send("admit", admission);
        assertThat(state().registry().nodeKeyOf("eu-1", "rack")).contains(key);
        attest("delegate", key);
        assertThat(state().registry().attestationOf("eu-1").serving()).containsExactly(key);
        Bytes theft = RegistryCalls.offerOwnership(RegistryEntry.Kind.ZONE, "eu-1", Address.ofHex(delegate));
        for (Bytes call : List.of(theft, RegistryCalls.multicall(List.of(theft)))) {
            assertThatThrownBy(() -> zone.send("steal", List.of(call))).hasMessageContaining("NotAuthorized");
        }

        ok("chain zones revoke eu-1 rack --key @owner");
        ok("chain zones delegate eu-1 none --key @owner");
        assertThatThrownBy(() -> attest("delegate", key)).hasMessageContaining("NotAuthorized");
        assertThatThrownBy(() -> zone.send("admit", admission)).hasMessageContaining("NotAuthorized");
        assertThat(state().registry().nodeKeyOf("eu-1", "rack")).isEmpty();
        ok("chain zones update eu-1 --owner " + owner + " --key @owner");
        ok("chain zones accept eu-1 --key @owner");
        assertThat(ok("chain zones list")).contains(owner);
    }

    private void attest(String keyFile, Address nodeKey) {
        new ZoneAttester("eu-1", KeyFile.read(folder.resolve(keyFile)), InstantSource.system())
                .attest(state(), new ZoneAttester.Keys(Set.of(nodeKey.toString()), Set.of()));
    }

    private void assertBondIsReturnedAfterARevocation() {
        SigningKey payer = KeyFile.read(folder.resolve("account.key"));
        ChainClient client = new ChainClient(rpc);
        Submission lock = new Submission(
                client::call,
                payer,
                Optional.of(ContractsV3.BONDS.address()),
                DevNetwork.coins(2).toBigInteger(),
                BondCalls.lock(state().chainId(), payer.address(), "eu-1", payer, 0));
        client.awaitReceipt(lock.send(lock.estimate(0)));
        String command = "chain bond return eu-1 " + payer.address();

        assertThat(run(1, command + " --key @owner")).contains("BondOfAnotherPayer");
        assertThat(ok(command)).contains("You have given notice");
        ok("chain zones revoke eu-1 " + payer.address() + " --key @owner");
        assertThat(ok(command)).contains("Returned the bond of 2 MESH");
        assertThat(run(1, command)).contains("has no bond");
    }

    private String remedy(Operator node) {
        return node.missingAdmission(state()).orElseThrow().replaceFirst(".* runs: statemesh ", "");
    }

    @Test
    void stakeForASignerThatNeverRunsComesBack() {
        String staker = fundedAccount("staker");
        String signer = ok("chain keys new @signer --unencrypted");
        String stake =
                "chain stake 50 --signer " + signer + " --proof " + ok("chain keys prove @signer --owner " + staker);

        assertThat(run(1, stake)).contains("NoProofOfPossession", "chain keys prove");
        assertThat(ok(stake + " --key @staker")).contains("Created validator 2");
        ok("chain stake 10 --validator 2 --key @staker");
        assertThat(ok("chain unstake all --validator 2 --key @staker")).contains("Unstaked 60 MESH");
        Awaitility.await()
                .atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> ok("chain withdraw --key @staker").contains("withdrawn"));
        assertThat(ok("chain account " + staker)).contains("99.99");
        assertThat(ok("chain claim 1")).contains("Claimed");
    }

    @Test
    void soleValidatorChangesItsSignerOnlyToAKeyThatItsNodeHas() {
        ok("chain keys new @elsewhere.key --unencrypted");
        assertThat(run(1, changeSigner("@elsewhere.key"))).contains("nextValidatorKey");

        ok(changeSigner("@next.key"));

        long epoch = state().epoch();
        Awaitility.await().atMost(Duration.ofMinutes(3)).until(() -> state().epoch() > epoch + 1);
        assertThat(ok("chain validators -o json")).contains(ok("chain keys show @next.key"));
    }

    private String changeSigner(String key) {
        return "chain change-signer 1 --signer " + ok("chain keys show " + key) + " --proof "
                + ok("chain keys prove " + key + " --owner " + ok("chain keys show @account.key"));
    }

    @Test
    void encryptedKeySignsWithItsPassword() throws IOException {
        Files.writeString(folder.resolve("password"), "twelve letters\n");
        String account = ok("chain keys encrypt @account.key @account.json --password-file @password");

        assertThat(ok("chain keys show @account.json")).isEqualTo(account);
        assertThat(run(1, "chain regions create asia --key @account.json")).contains("SM-CHAIN-081");
        assertThat(ok("chain regions create asia --key @account.json --password-file @password"))
                .contains(account);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            keys new @account.key --unencrypted         | never overwritten
            stake 5                                     | exactly one validator
            stake 0 --validator 1                       | more than 0
            stake 5 --validator 77                      | UnknownValidator: id 77
            stake 5 --signer-key @account.key           | SignerTaken
            unstake 5000 --validator 1                  | MoreThanStaked
            reactivate 1                                | NotDeactivated
            zones create eu-9                           | needs --region
            zones create Eu-9 --region europe           | a-z, 0-9
            zones create eu-9 --region mars             | UnknownRegion: name mars
            zones update eu-9 --status open             | live or planned
            zones revoke eu-9 box                       | has 0 admitted nodes
            regions update europe --range 10.0.0.1/8    | a network address
            regions update europe --range 10.0.0.256/32 | a network address
            regions update europe                       | No option
            """)
    void mistakeIsNamedAndSendsNothing(String command, String message) {
        String before = ok("chain account");

        assertThat(run(1, "chain " + command)).contains(message);
        assertThat(ok("chain account")).isEqualTo(before);
    }
}
