// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.chain;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.Session;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.client.ChainState;
import net.statemesh.client.TowerRegistry;
import net.statemesh.evm.type.Address;
import net.statemesh.machine.Json;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * Mixin that selects the zone whose towers are shown. An operator's machine without a zone folder uses the zone that it
 * has joined.
 */
final class TowerOptions {
    private static final Path MEMBERSHIP = OperatorMachine.THIS.membership();

    @Option(
            names = "--zone",
            paramLabel = "NAME",
            description = "Name of the zone (default: the current one, or the one that this machine has joined).")
    private @Nullable String zone;

    @Option(
            names = "--rpc",
            paramLabel = "URL",
            description = "JSON-RPC URL of a chain node (default: the zone's chain).")
    private @Nullable String rpc;

    /**
     * A zone and the addresses of its chain.
     *
     * @param operator the operator of this machine's tower, if any
     * @param lacksElections whether the zone is known to have no elections
     * @param isPublished whether the URLs come from the zone's settings, and so may be reachable only from its own
     *     machines
     */
    record Place(
            String zone, List<String> rpc, Optional<Address> operator, boolean lacksElections, boolean isPublished) {
        ChainState read(TowerRegistry registry) {
            return read(registry, "--zone " + zone + " --rpc URL");
        }

        /** Reads the chain's newest state. {@code options} are the flags that an error suggests for another address. */
        ChainState read(TowerRegistry registry, String options) {
            try {
                return registry.now();
            } catch (StateMeshException e) {
                if (!isPublished || !e.code().equals(ChainErrors.NO_CHAIN)) {
                    throw e;
                }
                throw new StateMeshException(
                        ChainErrors.NO_CHAIN,
                        "The chain of the zone " + zone + " cannot be reached from this machine.",
                        List.of("the zone's settings give its address as " + String.join(", ", rpc), e.sentence()),
                        List.of("ask the zone's administrator for a reachable address, and pass " + options),
                        e);
            }
        }
    }

    Optional<String> zone() {
        return Optional.ofNullable(zone);
    }

    Optional<String> rpc() {
        return Optional.ofNullable(rpc);
    }

    boolean namesZone() {
        return zone != null;
    }

    Place place(Session session) {
        if (zone != null && rpc != null) {
            return new Place(zone, List.of(rpc), Optional.empty(), false, false);
        }
        Place usual = usual(session);
        if (rpc == null && usual.rpc.isEmpty()) {
            if (session.context().isLoggedIn()) {
                throw ChainErrors.noElections(usual.zone);
            }
            throw new StateMeshException(
                    ChainErrors.NO_CHAIN,
                    "The zone " + usual.zone + " follows no chain, and uses all its nodes.",
                    List.of(),
                    List.of(
                            "on this machine: statemesh up --validators 1",
                            "on a Kubernetes cluster: statemesh zone install --chain URL"));
        }
        return new Place(
                zone == null ? usual.zone : zone,
                rpc == null ? usual.rpc : List.of(rpc),
                usual.operator.filter(_ -> zone == null),
                usual.lacksElections && (zone == null || zone.equals(usual.zone)),
                usual.isPublished && rpc == null);
    }

    static boolean isOperatorMachine(Session session) {
        return session.context().data().isEmpty() && Files.exists(MEMBERSHIP);
    }

    /** Returns the default zone. */
    static Place usual(Session session) {
        return isOperatorMachine(session) ? joined() : current(session);
    }

    private static Place joined() {
        JsonNode file = read(MEMBERSHIP);
        return new Place(
                file.path("zone").asText(),
                file.path("rpc").valueStream().map(JsonNode::asText).toList(),
                Optional.of(
                        Address.ofHex(ShowAccount.checked(file.path("operator").asText()))),
                false,
                false);
    }

    /**
     * Reads a local zone's chain from its files, which works while the master is down. Otherwise it queries the zone's
     * settings.
     */
    private static Place current(Session session) {
        Path folder = session.context().credentialsFolder();
        if (Files.exists(folder.resolve("chain.json"))) {
            JsonNode chain = read(folder.resolve("chain.json"));
            return new Place(
                    read(folder.resolve("zone.json")).path("name").asText(),
                    urls(chain.path("rpc")),
                    Optional.empty(),
                    !chain.path("elections").asBoolean(false),
                    false);
        }
        try (ApiClient api = session.api()) {
            JsonNode settings = api.get(ApiPaths.zoneSettings()).path("data");
            List<String> chain = urls(settings.path("chain"));
            return new Place(settings.path("name").asText(), chain, Optional.empty(), chain.isEmpty(), true);
        }
    }

    private static List<String> urls(JsonNode text) {
        return text.asText().isEmpty() ? List.of() : List.of(text.asText().split(",", -1));
    }

    private static JsonNode read(Path file) {
        try {
            return Json.standard().readTree(Files.readAllBytes(file));
        } catch (IOException e) {
            throw new StateMeshException(
                    ChainErrors.NO_CHAIN,
                    "'" + file + "' cannot be read.",
                    List.of("" + e),
                    List.of("--zone NAME --rpc URL"),
                    e);
        }
    }
}
