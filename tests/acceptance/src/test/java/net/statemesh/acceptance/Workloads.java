// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kubernetes' workloads in real containers, by kubectl alone. It takes the power of a node, so no other subject may run beside it. */
abstract class Workloads extends ZoneSubject<Zone> {
    private static final String WAIT = "--timeout=" + LIMIT.toSeconds() + "s";

    @TempDir
    Path folder;

    Workloads(Zone zone) {
        super(zone);
    }

    @Test
    void deploymentRollsOutAndBack() throws IOException {
        apply(
                "apps/v1",
                "Deployment",
                "brought",
                "replicas: 2, selector: {matchLabels: {app: brought}}",
                "",
                "",
                "sleep 3600");
        kubectl("rollout", "status", "deployment/brought", WAIT);
        kubectl("set", "env", "deployment/brought", "VERSION=2");
        kubectl("rollout", "status", "deployment/brought", WAIT);
        kubectl("rollout", "undo", "deployment/brought");
        kubectl("rollout", "status", "deployment/brought", WAIT);

        assertThat(kubectl("rollout", "history", "deployment/brought"))
                .containsPattern("(?m)^3 ")
                .doesNotContainPattern("(?m)^1 ");
        kubectl("delete", "deployment/brought", "--cascade=foreground", WAIT);
    }

    @Test
    void jobTellsEachPodItsIndexAndFailsThatWhichExitsBadly() throws IOException {
        apply(
                "batch/v1",
                "Job",
                "parts",
                "completions: 3, parallelism: 3, completionMode: Indexed, backoffLimitPerIndex: 0",
                "restartPolicy: Never,",
                "",
                "test $JOB_COMPLETION_INDEX != 1");
        kubectl("wait", "job/parts", "--for=condition=Failed", WAIT);

        assertThat(kubectl("get", "job/parts", "-o", "jsonpath={.status.completedIndexes} {.status.failedIndexes}"))
                .isEqualTo("0,2 1");
        kubectl("delete", "job/parts", "--cascade=foreground", WAIT);
    }

    @Test
    void statefulSetKeepsNameAndDiskWhenItsNodeLosesPower() throws IOException {
        apply(
                "apps/v1",
                "StatefulSet",
                "kept",
                """
                serviceName: kept, selector: {matchLabels: {app: kept}}, persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete},
                 volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 64Mi}}}}]""",
                "",
                ", volumeMounts: [{name: data, mountPath: /data}]",
                "sleep 3600");
        // the zone's storage wakes for it, which has taken over two minutes beside other zones
        kubectl("rollout", "status", "statefulset/kept", "--timeout=" + 2 * LIMIT.toSeconds() + "s");
        kubectl("exec", "kept-0", "--", "sh", "-c", "hostname > /data/name && sync");
        String node = kubectl("get", "pod/kept-0", "-o", "jsonpath={.spec.nodeName}");

        zone.killNode(node);
        try {
            await().untilAsserted(() -> assertThat(kubectl(
                            "get",
                            "pods",
                            "-l",
                            "app=kept",
                            "-o",
                            "jsonpath={.items[*].spec.nodeName} {.items[*].status.phase}"))
                    .endsWith(" Running")
                    .doesNotContain(node));
            assertThat(kubectl("exec", "kept-0", "--", "cat", "/data/name")).isEqualTo("kept-0\n");
        } finally {
            powerOnAndAwaitReady(node);
        }
        kubectl("delete", "statefulset/kept", "--cascade=foreground", WAIT);
    }

    /** The three texts are further fields of spec, pod and container. */
    private void apply(
            String version, String kind, String name, String spec, String pod, String container, String script)
            throws IOException {
        Path manifest = Files.writeString(folder.resolve(name + ".yaml"), """
                apiVersion: %s
                kind: %s
                metadata: {name: %s}
                spec: {%s, template: {metadata: {labels: {app: %s}},
                 spec: {%s terminationGracePeriodSeconds: 1, containers: [{name: main, image: '%s', command: [sh, -c, '%s']%s}]}}}
                """.formatted(
                        version, kind, name, spec, name, pod, image(), script, container));
        kubectl("apply", "-f", manifest.toString());
    }

    private String kubectl(String... arguments) {
        return zone.kubectl(arguments).succeeded();
    }
}
