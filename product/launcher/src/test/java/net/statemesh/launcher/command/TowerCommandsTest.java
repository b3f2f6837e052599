// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import net.statemesh.cli.Environment;
import net.statemesh.client.KeyFile;
import net.statemesh.client.TowerRegistry;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;
import net.statemesh.launcher.Main;
import net.statemesh.machine.FreePorts;
import net.statemesh.tower.Operator;
import net.statemesh.tower.TowerConfig;
import net.statemesh.validator.ValidatorConfig;
import net.statemesh.validator.ValidatorProcess;
import net.statemesh.validator.core.ChainRules;
import net.statemesh.validator.genesis.DevNetwork;
import net.statemesh.validator.genesis.NetworkDescription;
import net.statemesh.validator.genesis.NetworkFile;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What people see of two towers that have just registered on a real chain. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TowerCommandsTest {
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private final String address = "127.0.0.1:" + FreePorts.several(1).getFirst();
    private final List<String> rpc = List.of("http://" + address);
    private Path folder;
    private ValidatorProcess chain;
    private List<Operator> operators;

    @BeforeAll
    void register(@TempDir Path temporary) throws IOException {
        folder = temporary;
        operators = Stream.of("box-b", "box-a")
                .map(node -> new Operator(new TowerConfig(folder.resolve(node), rpc, "eu-1", node, null)))
                .toList();
        List<Address> validator =
                List.of(KeyFile.readOrMake(folder.resolve("key")).address());
        NetworkDescription usual = DevNetwork.of(
                "test",
                System.currentTimeMillis() / 1000,
                validator,
                validator,
                operators.stream().map(Operator::address).toList());
        ChainRules longEpochs =
                new ChainRules(3_600_000, Long.MAX_VALUE, 100_000_000, 500, 100_000_000, Word.ONE, Word.ONE);
        Path network = Files.writeString(
                folder.resolve("network.json"), NetworkFile.toJson(usual.with(longEpochs, usual.towers())));
        chain = ValidatorProcess.start(new ValidatorConfig(
                folder.resolve("chain"),
                network,
                folder.resolve("key"),
                "127.0.0.1:0",
                null,
                List.of(),
                address,
                null,
                null,
                0,
                0,
                0));
        operators.forEach(operator -> operator.register(new TowerRegistry(rpc).now()));
    }

    @AfterAll
    void stop() {
        chain.close();
    }

    private int run(OutputStream out, String words) {
        return runExactly(out, words + " --zone eu-1 --rpc " + rpc.getFirst());
    }

    private int runExactly(OutputStream out, String words) {
        err.reset();
        return Main.command(
                new Environment(
                        Map.of(),
                        folder,
                        InputStream.nullInputStream(),
                        new PrintStream(out, true, StandardCharsets.UTF_8),
                        new PrintStream(err, true, StandardCharsets.UTF_8),
                        false,
                        false,
                        false),
                words.split(" ", -1));
    }

    private String type(int exitCode, String words) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        assertThat(run(out, words)).as("%s", err).isEqualTo(exitCode);
        return (exitCode == 0 ? out : err).toString(StandardCharsets.UTF_8);
    }

    @Test
    void towersAreListedByName() throws IOException {
        assertThat(new ObjectMapper().readTree(type(0, "towers -o json")))
                .extracting(
                        tower -> tower.get("node").asText() + " " + tower.get("height") + " " + tower.get("elected"))
                .containsExactly("box-a 0 false", "box-b 0 false");
        assertThat(type(0, "towers")).contains("New", "its first election is still to come");
    }

    @Test
    void towerIsFoundByNameOrOperator() {
        assertThat(type(0, "node status box-a"))
                .contains(operators.getLast().address().toString(), "Next chance")
                .doesNotContain("box-b");
        assertThat(type(0, "node earnings " + operators.getFirst().address())).contains("box-b", "0 MESH for 0 proofs");
        assertThat(type(1, "node status box")).contains("SM-TOWER-002", "2 towers for 'box'", "box-a of 0x");
        assertThat(type(1, "node status " + Address.ZERO)).contains("has no tower");
    }

    @Test
    void chainThatHasNotBeenUpgradedSaysSo() {
        assertThat(runExactly(OutputStream.nullOutputStream(), "chain regions create europe --rpc " + rpc.getFirst()))
                .isOne();
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("SM-CHAIN-080", "still runs version 1");
    }

    @Test
    void zoneWithoutElectionsSaysSo(@TempDir Path zone) throws IOException {
        Files.writeString(zone.resolve("zone.json"), "{\"name\":\"local-1\"}");
        for (boolean elections : List.of(false, true)) {
            Files.writeString(
                    zone.resolve("chain.json"), "{\"rpc\":\"" + rpc.getFirst() + "\",\"elections\":" + elections + "}");

            assertThat(runExactly(OutputStream.nullOutputStream(), "node status node-2 --data " + zone))
                    .isEqualTo(1);
            assertThat(err.toString(StandardCharsets.UTF_8))
                    .contains("SM-TOWER-002", elections ? "has no tower for 'node-2'" : "local-1 has no elections");
        }
    }

    @Test
    @Timeout(120)
    void watchShowsChangesUntilNobodyReads() {
        ByteArrayOutputStream read = new ByteArrayOutputStream();
        OutputStream head = new OutputStream() {
            @Override
            public void write(int letter) throws IOException {
                if (read.size() == "box-a\nbox-b\nbox-a\n".length()) {
                    throw new IOException("Broken pipe");
                }
                read.write(letter);
            }
        };

        assertThat(run(head, "towers --watch -o name")).isZero();
        assertThat(read.toString(StandardCharsets.UTF_8)).isEqualTo("box-a\nbox-b\nbox-a\n");
    }
}
