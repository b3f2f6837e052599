// SPDX-License-Identifier: Apache-2.0
package net.statemesh.chain.clients;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import net.statemesh.client.KeyFile;
import net.statemesh.validator.ValidatorConfig;
import net.statemesh.validator.ValidatorProcess;
import net.statemesh.validator.core.Protocol;
import net.statemesh.validator.genesis.DevNetwork;
import net.statemesh.validator.genesis.NetworkFile;

/** A network of one validator, in a folder of its own. */
final class DevNode implements AutoCloseable {
    private final Path folder;
    private final ValidatorProcess process;

    /** @param statesKept so many blocks back; 0 for all */
    DevNode(long statesKept) throws IOException {
        folder = Files.createTempDirectory("chain-clients");
        Path key = folder.resolve("validator.key");
        Path network = folder.resolve("network.json");
        Files.writeString(
                network,
                NetworkFile.toJson(DevNetwork.of(
                                "clients",
                                System.currentTimeMillis() / 1000,
                                List.of(KeyFile.readOrMake(key).address()),
                                Stream.of(Account.values())
                                        .map(Account::address)
                                        .toList())
                        .withMulticall()
                        .startingAt(Protocol.LATEST)));
        process = ValidatorProcess.start(new ValidatorConfig(
                folder.resolve("node"),
                network,
                key,
                "127.0.0.1:0",
                null,
                List.of(),
                "127.0.0.1:0",
                "all",
                null,
                statesKept,
                0,
                0));
    }

    int port() {
        return process.rpc().getPort();
    }

    @Override
    public void close() {
        process.close();
        try (Stream<Path> files = Files.walk(folder)) {
            files.sorted(java.util.Comparator.reverseOrder())
                    .forEach(file -> file.toFile().delete());
        } catch (IOException e) {
            // the system's folder for temporary files is emptied by others
        }
    }
}
