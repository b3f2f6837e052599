// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.nodes;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.concurrent.Callable;
import net.statemesh.cli.Session;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.SelfReviews;
import net.statemesh.cli.output.Documents;
import net.statemesh.cli.output.OutputOption;
import net.statemesh.machine.Json;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The base of commands that patch one node. The patch has no {@code resourceVersion}, so the last writer wins. */
abstract class NodeVerb implements Callable<Integer> {
    private final Session session;

    @Parameters(paramLabel = "NODE", description = "Node name or a unique prefix.")
    private String name = "";

    @Mixin
    private final OutputOption output = new OutputOption();

    NodeVerb(Session session) {
        this.session = session;
    }

    /** Returns a merge patch, or an empty object if nothing would change. */
    abstract ObjectNode patchOf(NodeView node, String who);

    /** Reports or waits for the outcome on the patched node, and returns the document for JSON and YAML output. */
    abstract ObjectNode finish(ApiClient api, NodeView node, boolean changed);

    final Session session() {
        return session;
    }

    static ObjectNode object() {
        return Json.object();
    }

    @Override
    public Integer call() {
        try (ApiClient api = session.api()) {
            NodeView before = NodeInfo.find(api, name);
            ObjectNode patch = patchOf(before, new SelfReviews(api).name());
            NodeView after =
                    patch.isEmpty() ? before : NodeView.of(api.mergePatch(ApiPaths.node(before.name()), patch));
            ObjectNode document = finish(api, after, !patch.isEmpty());
            if (output.format().isDocument()) {
                session.console().result(Documents.text(document, output.format()));
            }
        }
        return 0;
    }
}
