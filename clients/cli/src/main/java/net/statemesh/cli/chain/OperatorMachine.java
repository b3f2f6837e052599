// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.chain;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.node.NodeReputation;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.Session;
import net.statemesh.cli.billing.BillingApi;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.Kubeconfig;
import net.statemesh.client.ChainState;
import net.statemesh.client.TowerRegistry;
import net.statemesh.contracts.Tower;
import net.statemesh.evm.type.Address;
import net.statemesh.payments.evm.Json;

/**
 * The files that {@code node join} writes on an operator's machine. They lead to the zone's billing service, so that an
 * operator needs no login.
 */
public record OperatorMachine(Path settings, Path towerFolder) {
    public static final OperatorMachine THIS =
            new OperatorMachine(Path.of("/etc/statemesh"), Path.of("/var/lib/statemesh/tower"));

    Path membership() {
        return settings.resolve("node.json");
    }

    /** Empty unless this user can read the key. */
    public Optional<Path> operatorKey() {
        return Optional.of(towerFolder.resolve("operator.key")).filter(Files::isReadable);
    }

    /** Whether commands are about this machine's zone, and that zone has enrolled it. */
    public boolean isEnrolled(Session session) {
        return session.context().data().isEmpty() && Files.exists(membership()) && Files.exists(enrollment());
    }

    /**
     * Opens the billing service of the joined zone, from its saved record if the lookup fails. The caller must close
     * it.
     */
    public BillingApi billing() {
        String zone = Json.read(membership(), JsonNode.class).path("zone").asText();
        Optional<EarningsRecord> saved = saved(Optional.of(zone));
        try (ApiClient api = api()) {
            return BillingApi.require(api);
        } catch (StateMeshException e) {
            return saved.orElseThrow(() -> e).billing();
        }
    }

    /** Saves an {@link EarningsRecord} of the joined zone, unless the zone is not billed. Only root can do this. */
    public Optional<EarningsRecord> remember(String zone, String node, List<String> rpc, Address operator) {
        try (ApiClient api = api()) {
            Optional<BillingApi> found = BillingApi.find(api);
            if (found.isEmpty()) {
                return Optional.empty();
            }
            try (BillingApi billing = found.get()) {
                Address payee = owner(new TowerRegistry(rpc).now(), operator)
                        .or(() -> saved(Optional.of(zone)).map(EarningsRecord::payee))
                        .orElse(operator);
                String authority = Objects.requireNonNull(api.who().authorityPem());
                EarningsRecord record =
                        new EarningsRecord(zone, node, operator, payee, billing.url(), authority, billing.candidates());
                Json.write(records().resolve(zone + ".json"), record);
                return Optional.of(record);
            }
        }
    }

    /** Returns the owner of an operator's tower, to whom the node's earnings belong. */
    public static Optional<Address> owner(ChainState chain, Address operator) {
        return chain.towers()
                .towerOf(operator)
                .filter(Tower::stands)
                .map(_ ->
                        chain.hasRegistry() ? chain.towers().holdingOf(operator).owner() : operator);
    }

    /**
     * Returns the record of a zone that this machine has left. Without a name, it returns the newest record, or empty
     * while the machine belongs to a zone.
     */
    Optional<EarningsRecord> left(Optional<String> zone) {
        if (!Files.exists(membership())) {
            return saved(zone);
        }
        String joined = Json.read(membership(), JsonNode.class).path("zone").asText();
        return zone.filter(name -> !name.equals(joined)).flatMap(_ -> saved(zone));
    }

    private Optional<EarningsRecord> saved(Optional<String> zone) {
        if (!Files.isReadable(records())) {
            return Optional.empty();
        }
        String wanted = zone.map(name -> name + ".json").orElse("");
        try (Stream<Path> files = Files.list(records())) {
            return files.filter(file -> zone.isPresent()
                            ? file.equals(records().resolve(wanted))
                            : file.toString().endsWith(".json"))
                    .max(Comparator.comparingLong(file -> file.toFile().lastModified()))
                    .map(EarningsRecord::read);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Reads this machine's own Node. Only root can do this. */
    public NodeReputation reputation() {
        ApiClient api = api();
        try (api) {
            return NodeReputation.of(node(api));
        } catch (StateMeshException e) {
            throw new StateMeshException(
                    e.code(),
                    "This node cannot query its zone. It is disconnected, or the zone has revoked it.",
                    List.of(e.sentence()),
                    List.of(
                            "statemesh mesh status",
                            "repeat 'statemesh node join', which says whether it was revoked"));
        }
    }

    JsonNode node(ApiClient api) {
        return api.get(ApiPaths.node(
                Json.read(membership(), JsonNode.class).path("node").asText()));
    }

    ApiClient api() {
        Path kubeconfig = enrollment().resolve("kubeconfig");
        if (!Files.isReadable(kubeconfig)) {
            throw new StateMeshException(
                    CliErrors.NO_ZONE,
                    "Only root can query the zone on this machine.",
                    List.of(kubeconfig + " cannot be read"),
                    List.of("run the command with sudo"));
        }
        return new ApiClient(Kubeconfig.read(kubeconfig));
    }

    private Path enrollment() {
        return settings.resolve("node");
    }

    private Path records() {
        return settings.resolve("earnings");
    }
}
