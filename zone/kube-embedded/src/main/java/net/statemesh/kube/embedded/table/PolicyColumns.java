// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.table;

import static net.statemesh.kube.embedded.table.BuiltinColumns.NONE;
import static net.statemesh.kube.embedded.table.BuiltinColumns.at;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The columns of autoscalers, disruption budgets, Ingresses, IngressClasses and PriorityClasses. */
final class PolicyColumns {
    private static final int SHOWN_METRICS = 2;
    private static final String UNKNOWN = "<unknown>";

    private PolicyColumns() {}

    static List<Column> autoscalers() {
        return List.of(
                Column.objectName(),
                Column.text(
                        "Reference",
                        (scaler, now) -> scaler.at("/spec/scaleTargetRef/kind").asText() + "/"
                                + scaler.at("/spec/scaleTargetRef/name").asText()),
                Column.text("Targets", (scaler, now) -> targets(scaler)),
                at("MinPods", "/spec/minReplicas"),
                Column.number("MaxPods", "/spec/maxReplicas"),
                Column.number("Replicas", "/status/currentReplicas"),
                Column.age());
    }

    static List<Column> budgets() {
        return List.of(
                Column.objectName(),
                Column.textOr("Min Available", "/spec/minAvailable", "N/A"),
                Column.textOr("Max Unavailable", "/spec/maxUnavailable", "N/A"),
                Column.number("Allowed Disruptions", "/status/disruptionsAllowed"),
                Column.age());
    }

    static List<Column> ingresses() {
        return List.of(
                Column.objectName(),
                Column.textOr("Class", "/spec/ingressClassName", NONE),
                Column.text("Hosts", (ingress, now) -> hosts(ingress)),
                Column.text(
                        "Address",
                        (ingress, now) -> ingress.at("/status/loadBalancer/ingress")
                                .valueStream()
                                .map(each -> each.path("ip")
                                        .asText(each.path("hostname").asText()))
                                .sorted()
                                .collect(Collectors.joining(","))),
                Column.text("Ports", (ingress, now) -> ingress.path("spec").has("tls") ? "80, 443" : "80"),
                Column.age());
    }

    static List<Column> ingressClasses() {
        return List.of(
                Column.objectName(),
                at("Controller", "/spec/controller"),
                Column.text("Parameters", (object, now) -> parameters(object.at("/spec/parameters"))),
                Column.age());
    }

    static List<Column> priorityClasses() {
        return List.of(
                Column.objectName(),
                Column.number("Value", "/value"),
                new Column(
                        "Global-Default",
                        "boolean",
                        "",
                        "",
                        0,
                        (object, now) -> object.path("globalDefault").asBoolean()),
                Column.age(),
                at("PreemptionPolicy", "/preemptionPolicy"));
    }

    private static String hosts(JsonNode ingress) {
        List<String> hosts = ingress.at("/spec/rules").findValuesAsText("host");
        return hosts.isEmpty() ? "*" : BuiltinColumns.some(hosts);
    }

    private static String parameters(JsonNode reference) {
        String group =
                reference.has("apiGroup") ? "." + reference.path("apiGroup").asText() : "";
        return reference.isMissingNode()
                ? NONE
                : reference.path("kind").asText() + group + "/"
                        + reference.path("name").asText();
    }

    private static String targets(JsonNode scaler) {
        JsonNode metrics = scaler.at("/spec/metrics");
        String shown = IntStream.range(0, Math.min(SHOWN_METRICS, metrics.size()))
                .mapToObj(i -> target(source(metrics.path(i)), source(scaler.at("/status/currentMetrics/" + i))))
                .collect(Collectors.joining(", "));
        return metrics.size() > SHOWN_METRICS ? shown + " + " + (metrics.size() - SHOWN_METRICS) + " more..." : shown;
    }

    /** Returns a metric's source, which is its only object field. */
    private static JsonNode source(JsonNode metric) {
        return metric.valueStream().filter(JsonNode::isObject).findFirst().orElse(metric);
    }

    private static String target(JsonNode wanted, JsonNode measured) {
        JsonNode target = wanted.path("target");
        String field = Stream.of("averageUtilization", "averageValue")
                .filter(target::has)
                .findFirst()
                .orElse("value");
        String unit = field.equals("averageUtilization") ? "%" : "";
        JsonNode current = measured.path("current").path(field);
        return (wanted.has("name") ? wanted.path("name").asText() + ": " : "")
                + (current.isMissingNode() ? UNKNOWN : current.asText() + unit) + "/"
                + target.path(field).asText() + unit;
    }
}
