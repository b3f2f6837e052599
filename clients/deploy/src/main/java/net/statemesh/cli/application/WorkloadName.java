// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.application;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.Hostnames;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;

/** A Kubernetes workload in kubectl's form, such as {@code deployment/web}. */
public record WorkloadName(Kind kind, String name) {
    public enum Kind {
        DEPLOYMENT("Deployment", "/apis/apps/v1", "deploy"),
        STATEFUL_SET("StatefulSet", "/apis/apps/v1", "sts"),
        DAEMON_SET("DaemonSet", "/apis/apps/v1", "ds"),
        REPLICA_SET("ReplicaSet", "/apis/apps/v1", "rs"),
        JOB("Job", "/apis/batch/v1", "job"),
        CRON_JOB("CronJob", "/apis/batch/v1", "cj");

        public final String word;
        private final String api;
        private final String shortName;

        Kind(String word, String api, String shortName) {
            this.word = word;
            this.api = api;
            this.shortName = shortName;
        }

        private String singular() {
            return word.toLowerCase(Locale.ROOT);
        }

        private boolean isCalled(String typed) {
            return typed.toLowerCase(Locale.ROOT).matches("(" + singular() + "s?|" + shortName + ")(\\.(apps|batch))?");
        }
    }

    /** Parses {@code KIND/NAME}. Returns empty for a text without a slash, which names an application. */
    public static Optional<WorkloadName> of(String text) {
        int slash = text.indexOf('/');
        if (slash < 0) {
            return Optional.empty();
        }
        String name = text.substring(slash + 1);
        return Optional.of(Stream.of(Kind.values())
                .filter(kind -> kind.isCalled(text.substring(0, slash)) && Hostnames.isDnsName(name))
                .findFirst()
                .map(kind -> new WorkloadName(kind, name))
                .orElseThrow(() -> new StateMeshException(
                        CliErrors.USAGE,
                        "NAME is '" + text + "': the accepted value is an application, or KIND/NAME of one of "
                                + Stream.of(Kind.values()).map(Kind::singular).collect(Collectors.joining(", ")) + ".",
                        "statemesh apps list")));
    }

    public String path(String project) {
        return kind.api + "/namespaces/" + ApiPaths.encode(project) + "/" + kind.singular() + "s/" + name;
    }

    /** Returns the workload's pods that are not terminating. */
    public static List<JsonNode> pods(ApiClient api, String project, JsonNode workload) {
        JsonNode selected = workload.at("/spec/selector/matchLabels");
        String selector = (selected.isEmpty() ? workload.at("/spec/template/metadata/labels") : selected)
                .propertyStream()
                .map(label -> label.getKey() + "=" + label.getValue().asText())
                .collect(Collectors.joining(","));
        return selector.isEmpty()
                ? List.of()
                : api.list(ApiPaths.pods(project, selector)).stream()
                        .filter(pod -> !pod.path("metadata").has("deletionTimestamp"))
                        .toList();
    }

    @Override
    public String toString() {
        return kind.singular() + "/" + name;
    }
}
