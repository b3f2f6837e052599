// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.nodes;

import com.fasterxml.jackson.databind.node.ObjectNode;
import net.statemesh.api.Annotations;
import net.statemesh.api.node.NodeUse;
import net.statemesh.cli.Session;
import net.statemesh.cli.client.ApiClient;
import picocli.CommandLine.Command;

/** {@code node cordon}. */
@Command(mixinStandardHelpOptions = true)
public final class Cordon extends NodeVerb {
    public Cordon(Session session) {
        super(session);
    }

    @Override
    ObjectNode patchOf(NodeView node, String who) {
        return patch(node, who);
    }

    static ObjectNode patch(NodeView node, String who) {
        ObjectNode patch = object();
        if (NodeUse.ignoringPause(node.object()).isOpen()) {
            patch.withObject("/spec").put("unschedulable", true);
            ObjectNode annotations = patch.withObject("/metadata/annotations").put(Annotations.CORDONED_BY, who);
            if (node.has(Annotations.DRAINED_BY)) {
                // Remove the annotation of a drain that kubectl cancelled, or the drain would start again.
                annotations.putNull(Annotations.DRAINED_BY);
            }
        }
        return patch;
    }

    @Override
    ObjectNode finish(ApiClient api, NodeView node, boolean changed) {
        session()
                .console()
                .progress(node.name() + "  " + (changed ? "" : "unchanged: ")
                        + "cordoned; running replicas stay, and it gets no new ones");
        return node.document();
    }
}
