// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import net.statemesh.cli.Environment;
import net.statemesh.client.KeyFile;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Word;
import net.statemesh.launcher.Main;
import net.statemesh.validator.ValidatorConfig;
import net.statemesh.validator.ValidatorProcess;
import net.statemesh.validator.genesis.DevNetwork;
import net.statemesh.validator.genesis.NetworkFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChainRollbackCommandTest {
    @TempDir
    Path folder;

    /** What a person sees who types the command. */
    private record Typed(int exitCode, String out, String err) {}

    private Typed rollBack(String answer, String... more) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Environment environment = new Environment(
                Map.of(),
                folder,
                new ByteArrayInputStream(answer.getBytes(StandardCharsets.UTF_8)),
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8),
                !answer.isEmpty(),
                false,
                false);
        List<String> words = new java.util.ArrayList<>(List.of("chain", "rollback", "--epoch", "1"));
        words.addAll(List.of(more));
        int exitCode = Main.command(environment, words.toArray(String[]::new));
        return new Typed(exitCode, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    @Test
    void onlyValidatorIsAskedForSinceItsBlocksAreLost() throws Exception {
        String config = node();
        Typed alone = rollBack("", "--config", config);
        assertThat(alone.exitCode()).isNotZero();
        assertThat(alone.err()).contains("all blocks and payments after that epoch are lost for good", "--yes");
        Typed refused = rollBack("n\n", "--config", config);
        assertThat(refused.err()).contains("[y/N]", "nothing changed");
        assertThat(refused.out()).isEmpty();
        assertThat(refused.exitCode()).isEqualTo(1);
        Typed agreed = rollBack("", "--config", config, "--yes");
        assertThat(agreed.out()).contains("The node is at block 0, where epoch 1 begins.");
        assertThat(ChainRollbackCommand.question(7, false)).contains("epoch 7", "from other validators");
    }

    @Test
    void whoHasNoZoneIsToldSo() {
        assertThat(rollBack("", "--yes").err()).contains("there is no zone in");
    }

    /** A chain that has begun. */
    private String node() throws Exception {
        Path key = folder.resolve("validator.key");
        Path network = folder.resolve("network.json");
        Files.writeString(
                network,
                NetworkFile.toJson(DevNetwork.of(
                        "test",
                        System.currentTimeMillis() / 1000,
                        List.of(KeyFile.readOrMake(key).address()),
                        List.of(SigningKey.of(Word.of(7)).address()))));
        ValidatorConfig config = new ValidatorConfig(
                folder.resolve("node"),
                network,
                key,
                "127.0.0.1:0",
                null,
                List.of(),
                "127.0.0.1:0",
                null,
                null,
                0,
                0,
                0);
        ValidatorProcess.start(config).close();
        return Files.writeString(folder.resolve("validator.json"), config.toJson())
                .toString();
    }
}
