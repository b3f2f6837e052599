// SPDX-License-Identifier: Apache-2.0
package net.statemesh.capacity.assess;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.EventBuilder;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.UnaryOperator;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.Reason;
import net.statemesh.api.node.NodeStanding;
import net.statemesh.api.node.NodeStanding.Result;
import net.statemesh.api.node.TrustTier;
import net.statemesh.machine.Json;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes assessments to Nodes, and reports them in the log and as Events. */
final class Standings {
    private static final Logger LOG = LoggerFactory.getLogger(Standings.class);

    private final KubernetesClient client;
    private final InstantSource clock;

    Standings(KubernetesClient client, InstantSource clock) {
        this.client = client;
        this.clock = clock;
    }

    /**
     * Applies a change to the current assessment. It makes no request if the change does not affect the node as it was
     * seen, and logs a failure instead of throwing it.
     */
    void change(Node seen, UnaryOperator<Assessment> change) {
        Assessment cached = Assessment.of(seen);
        if (change.apply(cached).equals(cached)) {
            return;
        }
        String name = seen.getMetadata().getName();
        try {
            Node node = client.nodes().withName(name).get();
            if (node != null
                    && node.getMetadata().getUid().equals(seen.getMetadata().getUid())) {
                write(node, change.apply(Assessment.of(node)));
            }
        } catch (KubernetesClientException e) {
            LOG.warn("event=standing-not-written node={} cause=\"{}\"", name, e.getMessage());
        }
    }

    /**
     * The patch fails if the administrator has changed the tier meanwhile. It does not test the resource version, because
     * a node could then avoid results by updating itself.
     */
    private void write(Node node, Assessment after) {
        Assessment before = Assessment.of(node);
        if (after.equals(before)) {
            return;
        }
        List<ObjectNode> patch = new ArrayList<>();
        patch.add(operation("test", "/metadata/uid", node.getMetadata().getUid()));
        patch.add(operation(
                "add",
                path("annotations", NodeStanding.ANNOTATION),
                after.standing().text()));
        if (after.tier() != before.tier()) {
            String label = path("labels", TrustTier.LABEL);
            patch.add(operation("test", label, ObjectMetadata.labels(node).getOrDefault(TrustTier.LABEL, "")));
            patch.add(operation("replace", label, after.tier().word()));
        }
        client.resource(node).patch(PatchContext.of(PatchType.JSON), Json.text(patch));
        report(node, before, after);
    }

    private void report(Node node, Assessment before, Assessment after) {
        NodeStanding standing = after.standing();
        if (!standing.challenges().equals(before.standing().challenges())) {
            Result result = standing.challenges().getLast();
            if (result.passed()) {
                record(node, "Normal", Reason.CHALLENGE_PASSED, "it passed a challenge, and " + grant(standing));
            } else {
                record(node, "Warning", Reason.CHALLENGE_FAILED, result.message());
            }
        }
        boolean hasLapsed =
                standing.proven().cpuMillis() == 0 && before.standing().proven().cpuMillis() > 0;
        if (standing.failing() && !before.standing().failing()) {
            record(
                    node,
                    "Warning",
                    Reason.STANDING_CHANGED,
                    "its earnings are withheld, because " + standing.failure());
        } else if (after.tier() != before.tier()
                || standing.failing() != before.standing().failing()
                || hasLapsed) {
            record(
                    node,
                    "Normal",
                    Reason.STANDING_CHANGED,
                    "its tier is " + after.tier().word() + ", and it " + grant(standing));
        }
    }

    private void record(Node node, String type, String reason, String message) {
        String name = node.getMetadata().getName();
        LOG.info("event=standing node={} reason={} message=\"{}\"", name, reason, message);
        String now = clock.instant().truncatedTo(ChronoUnit.SECONDS).toString();
        Event event = new EventBuilder()
                .withMetadata(ObjectMetadata.named("default", name + "." + UUID.randomUUID()))
                .withNewInvolvedObject()
                .withApiVersion("v1")
                .withKind("Node")
                .withName(name)
                .withUid(node.getMetadata().getUid())
                .endInvolvedObject()
                .withNewSource()
                .withComponent("statemesh-assessor")
                .endSource()
                .withType(type)
                .withReason(reason)
                .withMessage(message)
                .withCount(1)
                .withFirstTimestamp(now)
                .withLastTimestamp(now)
                .build();
        try {
            client.resource(event).create();
        } catch (KubernetesClientException e) {
            LOG.warn("event=event-not-written node={} cause=\"{}\"", name, e.getMessage());
        }
    }

    private static String grant(NodeStanding standing) {
        return "is granted " + standing.proven().cpuMillis() + "m CPU and "
                + (standing.proven().memoryBytes() >> 20) + " MiB of memory";
    }

    private static ObjectNode operation(String kind, String path, String value) {
        return Json.object().put("op", kind).put("path", path).put("value", value);
    }

    private static String path(String map, String key) {
        return "/metadata/" + map + "/" + key.replace("/", "~1");
    }
}
