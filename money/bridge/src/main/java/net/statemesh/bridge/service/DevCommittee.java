// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bridge.service;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import net.statemesh.bridge.route.Direction;
import net.statemesh.bridge.route.Policy;
import net.statemesh.client.KeyFile;
import net.statemesh.evm.type.Address;
import net.statemesh.machine.Parts;
import net.statemesh.payments.contract.DevPayments;
import net.statemesh.payments.evm.Chain;
import net.statemesh.payments.evm.Transactor;

/**
 * Six attesters, a relayer and a watcher in one process, for development. Their keys are all in one folder, so it
 * protects nothing.
 *
 * @param ports a loopback port for each attester
 */
public record DevCommittee(Path folder, List<Integer> ports) {
    public static final int SIZE = 6;
    private static final int THRESHOLD = 4;
    private static final long DOLLAR = 1_000_000;
    private static final int MAX_LOG_BLOCKS = 10_000;
    private static final int REQUESTS_PER_SECOND = 1_000;
    private static final Policy.Limits LIMITS =
            new Policy.Limits(1, 1_000 * DOLLAR, 10_000 * DOLLAR, 60, 50_000 * DOLLAR, 200_000 * DOLLAR);

    /** Creates the keys if they are missing. */
    public Policy policy() {
        return new Policy(
                IntStream.range(0, SIZE)
                        .mapToObj(i -> new Policy.Member(name(i), address(name(i)), "http://" + listen(i)))
                        .toList(),
                THRESHOLD,
                List.of(address("guardian")),
                LIMITS);
    }

    /** Gives the relayer and the guardian gas on the account's chain. */
    public void fund(Transactor account) {
        DevPayments.fundGas(account, address("relayer"));
        DevPayments.fundGas(account, address("guardian"));
    }

    public Parts start(Path route, String homeUrl, String foreignUrl) {
        Parts all = new Parts();
        List<Chain> home = shared(homeUrl);
        List<Chain> foreign = shared(foreignUrl);
        for (int i = 0; i < SIZE; i++) {
            Map<String, String> keys = new HashMap<>(Map.of(AttesterConfig.ATTESTER, keyFile(name(i))));
            if (i == 0) {
                keys.putAll(Map.of(
                        AttesterConfig.DEPOSIT_RELAYER,
                        keyFile("relayer"),
                        AttesterConfig.WITHDRAWAL_RELAYER,
                        keyFile("relayer"),
                        AttesterConfig.GUARDIAN,
                        keyFile("guardian")));
            }
            all.keep(AttesterProcess.start(
                    new AttesterConfig(
                            route.toString(),
                            folder.resolve(name(i)).toString(),
                            listen(i),
                            sources(homeUrl),
                            sources(foreignUrl),
                            keys),
                    (direction, _) -> direction == Direction.DEPOSIT ? foreign : home));
        }
        return all;
    }

    private static List<Chain> shared(String url) {
        return List.of(new Chain(new SharedRpc(Chain.at(url).rpc(), AttesterProcess.POLL)));
    }

    private static AttesterConfig.Sources sources(String url) {
        return new AttesterConfig.Sources(List.of(url), MAX_LOG_BLOCKS, REQUESTS_PER_SECOND);
    }

    private static String name(int index) {
        return "attester-" + (index + 1);
    }

    private String listen(int index) {
        return "127.0.0.1:" + ports.get(index);
    }

    private String keyFile(String name) {
        Path file = folder.resolve(name + ".key");
        KeyFile.readOrMake(file);
        return file.toString();
    }

    private Address address(String name) {
        return KeyFile.address(Path.of(keyFile(name)));
    }
}
