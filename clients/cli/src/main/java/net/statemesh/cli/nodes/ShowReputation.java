// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.nodes;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.node.NodeReputation;
import net.statemesh.cli.Session;
import net.statemesh.cli.access.ConsoleClient;
import net.statemesh.cli.bill.ConsoleOption;
import net.statemesh.cli.chain.OperatorMachine;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.ClientErrors;
import net.statemesh.cli.output.Documents;
import net.statemesh.cli.output.Format;
import net.statemesh.cli.output.OutputOption;
import net.statemesh.machine.Json;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code node reputation}. */
@Command(
        description = "On a node, it shows that node. With --console, anyone can see all nodes of a zone.",
        mixinStandardHelpOptions = true)
public final class ShowReputation implements Callable<Integer> {
    private static final String PUBLIC_PATH = "/api/market/reputation";

    private final Session session;

    @Parameters(
            arity = "0..1",
            paramLabel = "NODE",
            description = "Node whose challenges to show (default: list all nodes).")
    private @Nullable String name;

    @Mixin
    private final ConsoleOption console = new ConsoleOption();

    @Mixin
    private final OutputOption output = new OutputOption();

    public ShowReputation(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        List<NodeReputation> nodes = console.client()
                .map(this::fromConsole)
                .orElseGet(() -> OperatorMachine.THIS.isEnrolled(session) ? fromMachine() : fromLogin());
        if (name != null && output.format().isDocument()) {
            session.console().result(Documents.text(Json.tree(nodes.getFirst()), output.format()));
            return 0;
        }
        ReputationTables.NODES.print(nodes, output.format(), session.console(), "The zone has no nodes to show.");
        if (output.format() == Format.TABLE || output.format() == Format.WIDE) {
            nodes.forEach(node -> ReputationTables.failure(node).ifPresent(session.console()::result));
            if (name != null && !nodes.getFirst().challenges().isEmpty()) {
                session.console().result("");
                ReputationTables.challenges(nodes.getFirst()).forEach(session.console()::result);
            }
        }
        return 0;
    }

    private List<NodeReputation> fromMachine() {
        NodeReputation own = OperatorMachine.THIS.reputation();
        if (name != null && !name.equals(own.name())) {
            throw new StateMeshException(
                    ClientErrors.FORBIDDEN,
                    "This machine is " + own.name() + ", and cannot read the node '" + name + "'.",
                    "ask the zone's console: --console https://console.ZONE.DOMAIN");
        }
        return List.of(own);
    }

    /** The members of projects may not read Nodes, so they get the public view. */
    private List<NodeReputation> fromLogin() {
        try (ApiClient api = session.api()) {
            return ClientErrors.unlessForbidden(() -> Optional.of(fromApi(api)), Optional.<List<NodeReputation>>empty())
                    .orElseGet(() ->
                            fromConsole(ConsoleClient.of(api, session.context().publicAuthority())));
        }
    }

    private List<NodeReputation> fromApi(ApiClient api) {
        List<NodeView> nodes = name == null ? ZoneNodes.list(api) : List.of(NodeInfo.find(api, name));
        return nodes.stream()
                .map(NodeView::reputation)
                .sorted(Comparator.comparing(NodeReputation::name))
                .toList();
    }

    private List<NodeReputation> fromConsole(ConsoleClient client) {
        if (name != null) {
            return List.of(parse(client.call("GET", PUBLIC_PATH + "/" + ApiPaths.encode(name), null)));
        }
        JsonNode list = client.call("GET", PUBLIC_PATH, null);
        int omitted = list.path("total").asInt() - list.path("nodes").size();
        if (omitted > 0) {
            session.console()
                    .progress("The list leaves out " + omitted + " nodes. To see one of them, specify its name.");
        }
        return list.path("nodes").valueStream().map(ShowReputation::parse).toList();
    }

    private static NodeReputation parse(JsonNode node) {
        return Json.tolerant().convertValue(node, NodeReputation.class);
    }
}
