// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.nodes;

import com.fasterxml.jackson.databind.node.ObjectNode;
import net.statemesh.api.Annotations;
import net.statemesh.api.node.NodeUse;
import net.statemesh.cli.Session;
import net.statemesh.cli.client.ApiClient;
import picocli.CommandLine.Command;

/** {@code node uncordon} also cancels a drain. Replicas that were moved do not return. */
@Command(mixinStandardHelpOptions = true)
public final class Uncordon extends NodeVerb {
    public Uncordon(Session session) {
        super(session);
    }

    @Override
    ObjectNode patchOf(NodeView node, String who) {
        ObjectNode patch = object();
        if (!NodeUse.ignoringPause(node.object()).isOpen()
                || node.has(Annotations.CORDONED_BY)
                || node.has(Annotations.DRAINED_BY)) {
            patch.withObject("/spec").putNull("unschedulable");
            patch.withObject("/metadata/annotations")
                    .putNull(Annotations.CORDONED_BY)
                    .putNull(Annotations.DRAINED_BY);
        }
        return patch;
    }

    @Override
    ObjectNode finish(ApiClient api, NodeView node, boolean changed) {
        session()
                .console()
                .progress(node.name() + "  " + (changed ? "" : "unchanged: ") + "accepts new replicas"
                        + (node.use().equals(NodeUse.ignoringPause(node.object()))
                                ? ""
                                : " when its operator's pause ends"));
        return node.document();
    }
}
