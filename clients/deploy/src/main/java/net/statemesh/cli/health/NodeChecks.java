// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.health;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.ConditionTypes;
import net.statemesh.api.node.NodeLife;
import net.statemesh.api.node.NodeUse;
import net.statemesh.api.node.Seat;
import net.statemesh.api.node.TrustTier;

/** Judges nodes by their conditions. Pure. */
public final class NodeChecks {
    /** The condition in which an enrolled node reports the checks of its own machine. */
    public static final String SERVICES_HEALTHY = "ServicesHealthy";

    private static final Pattern MINOR = Pattern.compile("v1\\.(\\d{1,3})\\..*");
    private static final int MAX_KUBELET_SKEW = 3;

    private NodeChecks() {}

    /** Anybody can add an unvouched node and let it fail, so those raise no alert in the zone. */
    static List<Check> ofZone(List<JsonNode> all) {
        List<JsonNode> nodes = vouched(all);
        List<Check> checks = new ArrayList<>();
        for (JsonNode node : nodes) {
            Stream.of(life(node), services(node))
                    .filter(Check::fails)
                    .findFirst()
                    .ifPresent(check ->
                            checks.add(check.toleratedIf(!NodeUse.of(node).isOpen())));
        }
        if (checks.isEmpty() && !nodes.isEmpty()) {
            checks.add(Check.passing(
                    "node", "", nodes.size() == all.size() ? "All nodes are ready." : "All vouched nodes are ready."));
        }
        checks.add(election(nodes.isEmpty() ? all : nodes));
        nodes.stream().map(NodeChecks::seat).filter(Check::fails).forEach(check -> checks.add(check.toleratedIf(true)));
        runtime(nodes).ifPresent(checks::add);
        return checks;
    }

    private static List<JsonNode> vouched(List<JsonNode> nodes) {
        String word = TrustTier.VOUCHED.word();
        return nodes.stream()
                .filter(node -> node.at("/metadata/labels")
                        .path(TrustTier.LABEL)
                        .asText(word)
                        .equals(word))
                .toList();
    }

    /** Returns what the zone says about a node, for its operator. */
    public static List<Check> ofOwn(JsonNode node) {
        return Stream.concat(Stream.of(life(node), seat(node)), runtime(List.of(node)).stream())
                .toList();
    }

    private static Check life(JsonNode node) {
        String cause = switch (NodeLife.of(node)) {
            case DEAD, LOST, GONE -> "It is down or disconnected.";
            case SILENT -> "Its kubelet or agent does not report.";
            case NOT_READY -> "It is not ready: " + message(node, ConditionTypes.READY);
            case READY -> is(node, "DiskPressure", "True") ? "Its disk is nearly full, so it evicts pods." : "";
        };
        if (cause.isEmpty()) {
            return Check.passing("node", name(node), "It is ready.");
        }
        return Check.failing(
                "node", name(node), cause, "Check the machine, and run 'statemesh node history " + name(node) + "'.");
    }

    /** A node service that hangs cannot change its condition, but its heartbeats stop. */
    private static Check services(JsonNode node) {
        String remedy = "Ask its operator to run 'statemesh status' on the machine.";
        if (is(node, SERVICES_HEALTHY, "False")) {
            return Check.failing("node", name(node), "It reports: " + message(node, SERVICES_HEALTHY), remedy);
        }
        return is(node, SERVICES_HEALTHY, "True") && is(node, ConditionTypes.ALIVE, "Unknown")
                ? Check.failing("node", name(node), "The heartbeats of its node-service do not arrive.", remedy)
                : Check.passing("node", name(node), "Its services work.");
    }

    private static Check seat(JsonNode node) {
        String cause = "It is " + state(node).words() + ".";
        return state(node).takesWork()
                ? Check.passing("election", name(node), "It accepts new replicas.")
                : Check.failing("election", name(node), cause, "Run 'statemesh node status " + name(node) + "'.")
                        .toleratedIf(!state(node).isExpelled());
    }

    private static Check election(List<JsonNode> nodes) {
        if (nodes.isEmpty()) {
            return Check.failing("election", "", "The zone has no nodes.", "Invite one with 'statemesh zone invite'.");
        }
        long usable = nodes.stream()
                .filter(node ->
                        NodeLife.of(node) == NodeLife.READY && state(node).takesWork())
                .count();
        long expelled = nodes.stream().filter(node -> state(node).isExpelled()).count();
        String result = usable + " of " + nodes.size() + " nodes are ready and eligible for new replicas.";
        return usable == 0 || 2 * expelled > nodes.size()
                ? Check.failing("election", "", result, "Run 'statemesh towers' and 'statemesh node list'.")
                : Check.passing("election", "", result);
    }

    private static Optional<Check> runtime(List<JsonNode> nodes) {
        String names = names(nodes, node -> is(node, "RuntimeVulnerable", "True"));
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(Check.warning(
                        "runtime",
                        "",
                        "The container runtime has known escapes on " + names + ".",
                        "Upgrade runc and containerd there."));
    }

    /** Applies the version skew policy of Kubernetes. */
    static Check versions(List<JsonNode> nodes, String server, long releases) {
        if (releases > 1) {
            return Check.warning(
                    "versions",
                    "",
                    "The control machines run different releases of StateMesh.",
                    "Install the same package on each, and run 'statemesh zone upgrade'.");
        }
        String names = names(vouched(nodes), node -> {
            int skew = minor(server)
                    - minor(node.at("/status/nodeInfo/kubeletVersion").asText());
            return NodeLife.of(node).reports() && (skew < 0 || skew > MAX_KUBELET_SKEW);
        });
        return names.isEmpty()
                ? Check.passing("versions", "", "Kubernetes " + server + " supports all kubelets.")
                : Check.warning(
                        "versions",
                        "",
                        "Kubernetes " + server + " does not support the kubelet of " + names + ".",
                        "Upgrade the control machines first, and then the nodes.");
    }

    private static int minor(String version) {
        Matcher parts = MINOR.matcher(version);
        return parts.matches() ? Integer.parseInt(parts.group(1)) : 0;
    }

    private static Seat.State state(JsonNode node) {
        return Seat.State.ofReason(
                        condition(node, ConditionTypes.ELECTED).path("reason").asText())
                .orElse(Seat.State.NO_ELECTIONS);
    }

    private static String names(List<JsonNode> nodes, Predicate<JsonNode> which) {
        return nodes.stream().filter(which).map(NodeChecks::name).collect(Collectors.joining(", "));
    }

    private static String name(JsonNode node) {
        return node.at("/metadata/name").asText();
    }

    private static boolean is(JsonNode node, String type, String status) {
        return condition(node, type).path("status").asText().equals(status);
    }

    private static String message(JsonNode node, String type) {
        return condition(node, type).path("message").asText();
    }

    private static JsonNode condition(JsonNode node, String type) {
        return node.at("/status/conditions")
                .valueStream()
                .filter(each -> each.path("type").asText().equals(type))
                .findFirst()
                .orElse(MissingNode.getInstance());
    }
}
