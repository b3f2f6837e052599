// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.table;

import static net.statemesh.kube.embedded.table.BuiltinColumns.at;
import static net.statemesh.kube.embedded.table.BuiltinColumns.labels;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import net.statemesh.kube.embedded.object.Meta;
import net.statemesh.kube.embedded.selector.LabelSelector;

/** The columns of the kinds that run pods, as Kubernetes has them. */
final class WorkloadColumns {
    private static final String POD = "/spec/template/spec";
    private static final List<String> JOB_ENDS = List.of("Complete", "Failed");
    private static final List<String> JOB_STATES = List.of("Suspended", "FailureTarget", "SuccessCriteriaMet");

    private WorkloadColumns() {}

    static List<Column> deployments() {
        return withPods(
                ready(),
                Column.number("Up-to-date", "/status/updatedReplicas"),
                Column.number("Available", "/status/availableReplicas"));
    }

    static List<Column> replicaSets() {
        return withPods(
                Column.number("Desired", "/spec/replicas"),
                Column.number("Current", "/status/replicas"),
                Column.number("Ready", "/status/readyReplicas"));
    }

    static List<Column> statefulSets() {
        return List.of(
                Column.objectName(),
                ready(),
                Column.age(),
                containers("Containers", POD, "name"),
                containers("Images", POD, "image"));
    }

    static List<Column> daemonSets() {
        return withPods(
                Column.number("Desired", "/status/desiredNumberScheduled"),
                Column.number("Current", "/status/currentNumberScheduled"),
                Column.number("Ready", "/status/numberReady"),
                Column.number("Up-to-date", "/status/updatedNumberScheduled"),
                Column.number("Available", "/status/numberAvailable"),
                Column.text("Node Selector", (set, now) -> labels(set.at(POD + "/nodeSelector"))));
    }

    static List<Column> jobs() {
        return withPods(
                Column.text("Status", (job, now) -> state(job)),
                Column.text("Completions", (job, now) -> completions(job)),
                Column.text("Duration", WorkloadColumns::duration));
    }

    static List<Column> cronJobs() {
        String job = "/spec/jobTemplate";
        return List.of(
                Column.objectName(),
                at("Schedule", "/spec/schedule"),
                Column.textOr("Timezone", "/spec/timeZone", BuiltinColumns.NONE),
                Column.text("Suspend", (cron, now) -> cron.at("/spec/suspend").asBoolean() ? "True" : "False"),
                new Column("Active", "integer", "", "", 0, (cron, now) ->
                        (long) cron.at("/status/active").size()),
                Column.text(
                        "Last Schedule",
                        (cron, now) -> cron.path("status").has("lastScheduleTime")
                                ? Durations.since(
                                        cron.at("/status/lastScheduleTime").asText(), now)
                                : BuiltinColumns.NONE),
                Column.age(),
                containers("Containers", job + POD, "name"),
                containers("Images", job + POD, "image"),
                Column.wide("Selector", (cron, now) -> labels(cron.at(job + "/spec/selector/matchLabels"))));
    }

    static List<Column> podTemplates() {
        return List.of(
                Column.objectName(),
                Column.text(
                        "Containers",
                        containers("Containers", "/template/spec", "name").value()),
                Column.text(
                        "Images",
                        containers("Images", "/template/spec", "image").value()),
                Column.text("Pod Labels", (object, now) -> labels(object.at("/template/metadata/labels"))));
    }

    static List<Column> revisions() {
        return List.of(
                Column.objectName(),
                Column.text("Controller", (revision, now) -> controller(revision)),
                Column.number("Revision", "/revision"),
                Column.age());
    }

    private static List<Column> withPods(Column... own) {
        List<Column> columns = new ArrayList<>(List.of(Column.objectName()));
        columns.addAll(List.of(own));
        columns.add(Column.age());
        columns.add(containers("Containers", POD, "name"));
        columns.add(containers("Images", POD, "image"));
        columns.add(Column.wide("Selector", (workload, now) -> LabelSelector.ofWorkload(workload)));
        return List.copyOf(columns);
    }

    private static Column ready() {
        return Column.text(
                "Ready",
                (workload, now) -> workload.at("/status/readyReplicas").asInt() + "/"
                        + workload.at("/spec/replicas").asInt());
    }

    private static Column containers(String name, String pod, String field) {
        return Column.wide(
                name,
                (object, now) -> object.at(pod + "/containers")
                        .valueStream()
                        .map(each -> each.path(field).asText())
                        .collect(Collectors.joining(",")));
    }

    private static String state(JsonNode job) {
        List<String> held = job.at("/status/conditions")
                .valueStream()
                .filter(each -> each.path("status").asText().equals("True"))
                .map(each -> each.path("type").asText())
                .toList();
        return JOB_ENDS.stream()
                .filter(held::contains)
                .findFirst()
                .orElseGet(() -> Meta.deleting(job)
                        ? "Terminating"
                        : JOB_STATES.stream().filter(held::contains).findFirst().orElse("Running"));
    }

    private static String completions(JsonNode job) {
        int parallelism = job.at("/spec/parallelism").asInt();
        return job.at("/status/succeeded").asInt() + "/"
                + job.at("/spec/completions").asText(parallelism > 1 ? "1 of " + parallelism : "1");
    }

    private static String duration(JsonNode job, Instant now) {
        String start = job.at("/status/startTime").asText("");
        String end = job.at("/status/completionTime").asText("");
        return start.isEmpty() ? "" : Durations.since(start, end.isEmpty() ? now : Instant.parse(end));
    }

    private static String controller(JsonNode revision) {
        for (JsonNode owner : revision.at("/metadata/ownerReferences")) {
            if (owner.path("controller").asBoolean()) {
                String[] version = owner.path("apiVersion").asText().split("/", -1);
                String group = version.length > 1 ? "." + version[0] : "";
                return owner.path("kind").asText().toLowerCase(Locale.ROOT) + group + "/"
                        + owner.path("name").asText();
            }
        }
        return BuiltinColumns.NONE;
    }
}
