// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bridge.service;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.client.KeyFile;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.machine.ListenAddress;
import net.statemesh.payments.PaymentErrors;
import net.statemesh.payments.evm.Chain;
import net.statemesh.payments.evm.Json;

/**
 * The configuration file of {@code statemesh run attester}.
 *
 * @param keys a key file for each role that the process has
 */
public record AttesterConfig(
        String route, String folder, String listen, Sources home, Sources foreign, Map<String, String> keys) {
    public static final String ATTESTER = "attester";
    public static final String DEPOSIT_RELAYER = "depositRelayer";
    public static final String WITHDRAWAL_RELAYER = "withdrawalRelayer";
    public static final String GUARDIAN = "guardian";
    private static final List<String> ROLES = List.of(ATTESTER, DEPOSIT_RELAYER, WITHDRAWAL_RELAYER, GUARDIAN);

    /** The nodes of one chain, and the limits that apply to each of them. */
    public record Sources(List<String> urls, int maxLogBlocks, int requestsPerSecond) {
        public Sources {
            urls = List.copyOf(urls);
            if (urls.isEmpty() || !urls.stream().allMatch(url -> url.matches("https?://\\S+"))) {
                throw new IllegalArgumentException(
                        "urls must list at least one URL, and each must start with http:// or https://");
            }
            if (maxLogBlocks < 1 || requestsPerSecond < 1) {
                throw new IllegalArgumentException("maxLogBlocks and requestsPerSecond must be at least 1");
            }
        }

        List<Chain> connect() {
            return urls.stream()
                    .map(url -> new Chain(new ProviderRpc(url, requestsPerSecond)))
                    .toList();
        }

        @Override
        public String toString() {
            return urls.stream().map(ProviderRpc::server).toList().toString();
        }
    }

    public AttesterConfig {
        keys = Map.copyOf(keys);
        if (keys.isEmpty() || !ROLES.containsAll(keys.keySet())) {
            throw new IllegalArgumentException(
                    "keys has " + keys.keySet() + ", but it must have one or more of " + ROLES);
        }
        if (ListenAddress.parse(listen).isEmpty()) {
            throw new IllegalArgumentException(
                    "listen is '" + listen + "', but it must be an address and a port, such as 127.0.0.1:10295");
        }
    }

    /**
     * Also requires that an attester has two servers per chain and no guardian key. Development bridges bypass this.
     */
    public static AttesterConfig read(Path file) {
        AttesterConfig config = Json.read(file, AttesterConfig.class);
        if (config.keys.containsKey(ATTESTER)) {
            if (Stream.of(config.home, config.foreign)
                    .anyMatch(sources -> sources.urls.stream()
                                    .map(ProviderRpc::server)
                                    .distinct()
                                    .count()
                            < 2)) {
                throw PaymentErrors.error(
                        PaymentErrors.INVALID,
                        "An attester needs two or more different servers in each of home.urls and foreign.urls.",
                        "add an independent node to " + file);
            }
            if (config.keys.containsKey(GUARDIAN)) {
                throw PaymentErrors.error(
                        PaymentErrors.INVALID,
                        "One process must not hold both keys.attester and keys.guardian.",
                        "run the watcher on another machine");
            }
        }
        return config;
    }

    Optional<SigningKey> key(String role) {
        return Optional.ofNullable(keys.get(role)).map(file -> KeyFile.read(Path.of(file)));
    }
}
