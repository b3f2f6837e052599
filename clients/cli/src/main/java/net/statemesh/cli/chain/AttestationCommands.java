// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.chain;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.fabric8.kubernetes.api.model.Node;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.node.ServingNodes;
import net.statemesh.cli.Session;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.output.Ages;
import net.statemesh.client.ChainState;
import net.statemesh.client.ZoneAttester;
import net.statemesh.contracts.Attestation;
import net.statemesh.contracts.RegistryCalls;
import net.statemesh.evm.type.Address;
import net.statemesh.machine.Json;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code chain zones attest} and {@code attester}, for zones whose masters have no key on the chain. */
final class AttestationCommands {
    private AttestationCommands() {}

    static final class Attest extends ContractCommand {
        private static final Duration POLL_INTERVAL = Duration.ofSeconds(10);

        @Parameters(index = "0", paramLabel = "ZONE", description = "Name of the zone, which must be the current one.")
        private String zone = "";

        @Option(
                names = {"-w", "--watch"},
                description = "Keep the attestation current, until interrupted.")
        private boolean watch;

        Attest(Session session) {
            super(session);
        }

        @Override
        public Integer call() throws InterruptedException {
            ZoneAttester.Keys keys = keys();
            Sender sender = sender();
            ZoneAttester attester = new ZoneAttester(zone, sender.signer(), InstantSource.system());
            ChainState state = sender.state();
            int nodes = attester.attest(state, keys);
            Duration valid =
                    Duration.ofSeconds(state.towers().rules().slotSeconds()).multipliedBy(Attestation.VALID_SLOTS);
            report(
                    JsonNodeFactory.instance
                            .objectNode()
                            .put("zone", zone)
                            .put("nodes", nodes)
                            .put("validSeconds", valid.toSeconds()),
                    "Attested the service of " + nodes + (nodes == 1 ? " node" : " nodes") + " for " + Ages.of(valid)
                            + ".");
            while (watch) {
                Thread.sleep(POLL_INTERVAL);
                try {
                    attester.maintain(sender::state, keys());
                } catch (StateMeshException e) {
                    session.console().progress(e.sentence() + " Still watching.");
                }
            }
            return 0;
        }

        private ZoneAttester.Keys keys() {
            try (ApiClient api = session.api()) {
                String current =
                        api.get(ApiPaths.zoneSettings()).at("/data/name").asText();
                if (!current.equals(zone)) {
                    throw new StateMeshException(
                            ChainErrors.REFUSED,
                            "The current zone is '" + current + "', so its nodes cannot be attested for '" + zone
                                    + "'.",
                            "use the kubeconfig of the zone " + zone);
                }
                ServingNodes serving = ServingNodes.among(api.list(ApiPaths.nodes()).stream()
                        .map(node -> Json.tolerant().convertValue(node, Node.class))
                        .toList());
                return new ZoneAttester.Keys(serving.vouched(), serving.unvouched());
            }
        }
    }

    static final class Appoint extends ContractCommand {
        @Parameters(index = "0", paramLabel = "ZONE", description = "Name of the zone.")
        private String zone = "";

        @Parameters(
                index = "1",
                paramLabel = "ADDRESS",
                description = "Account that may attest the service of the zone's nodes, or 'none'.")
        private String attester = "";

        Appoint(Session session) {
            super(session);
        }

        @Override
        public Integer call() {
            Address account = attester.equals("none") ? Address.ZERO : ShowAccount.parse(attester);
            Sender owner = sender();
            owner.state().requireBonds();
            return report(
                    owner.callRegistry(List.of(RegistryCalls.appointAttester(zone, account))),
                    "The zone " + zone
                            + (account.equals(Address.ZERO)
                                    ? " has no attester."
                                    : " has the attester " + account + "."));
        }
    }
}
