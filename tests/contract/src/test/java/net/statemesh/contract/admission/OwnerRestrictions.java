// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contract.admission;

import static net.statemesh.contract.admission.GuardedZone.DRY_RUN;
import static net.statemesh.contract.admission.GuardedZone.assertDenied;
import static net.statemesh.zone.TestZone.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import net.statemesh.contract.engine.Answer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a project's owner cannot get by writing workloads and Services. */
abstract class OwnerRestrictions {
    private static final String DEPLOYMENTS = "/apis/apps/v1/namespaces/shop/deployments" + DRY_RUN;
    private static final String DEPLOYMENT =
            "{metadata: {name: d}, spec: {selector: {matchLabels: {app: d}}, template: {metadata: {%s}, spec: {containers: [{name: c, image: i}], %s}}}}";

    private final GuardedZone zone;

    OwnerRestrictions(GuardedZone zone) {
        this.zone = zone;
    }

    @Test
    void usualChartIsAccepted() {
        zone.owner
                .create(
                        DEPLOYMENTS,
                        DEPLOYMENT,
                        "labels: {app: d, statemesh.net/project: shop}, annotations: {checksum/config: a, prometheus.io/port: '80', kubectl.kubernetes.io/restartedAt: now}",
                        "volumes: [{name: a, emptyDir: {}}, {name: b, secret: {secretName: s}}], tolerations: [{key: node.kubernetes.io/not-ready, operator: Exists}]")
                .succeeded();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            nodeName: node-1 | has nodeName node-1
            schedulerName: mine | has schedulerName mine
            priorityClassName: system-node-critical | has priorityClassName system-node-critical
            tolerations: [{operator: Exists}] | tolerations for every taint
            tolerations: [{key: node.kubernetes.io/unschedulable}] | tolerations for node.kubernetes.io/unschedulable
            volumes: [{name: lan, nfs: {server: nas.invalid, path: /}}] | the volume lan has a type
            volumes: [{name: root, hostPath: {path: /}}] | the volume root has a type
            """)
    void templateCannotBypassTheSchedulerOrReachTheHost(String field, String message) {
        assertDenied(zone.owner.create(DEPLOYMENTS, DEPLOYMENT, "labels: {app: d}", field), message);
        assertDenied(
                zone.owner.create(
                        "/apis/batch/v1/namespaces/shop/cronjobs",
                        "{metadata: {name: c}, spec: {schedule: '@daily', jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: i}], %s}}}}}}",
                        field),
                message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            labels: {app: d, statemesh.net/application: web} | the label statemesh.net/application
            labels: {app: d, statemesh.net/project: default} | the label statemesh.net/project
            labels: {app: d}, annotations: {statemesh.net/highest-priority: High} | the annotation statemesh.net/highest-priority
            labels: {app: d}, annotations: {container.apparmor.security.beta.kubernetes.io/c: unconfined} | the annotation container.apparmor
            """)
    void templateCannotForgeMetadata(String metadata, String message) {
        assertDenied(zone.owner.create(DEPLOYMENTS, DEPLOYMENT, metadata, ""), message);
    }

    @Test
    void ownerWritesNeitherPodsNorEndpoints() {
        for (String path : List.of(
                "/api/v1/namespaces/shop/pods",
                "/api/v1/namespaces/shop/endpoints",
                "/apis/discovery.k8s.io/v1/namespaces/shop/endpointslices")) {
            assertDenied(zone.owner.create(path, "{metadata: {name: x}}"), "cannot create resource");
        }
    }

    /** The first case is CVE-2020-8554. */
    @Test
    void servicesCaptureNoTrafficOfOthers() {
        String services = "/api/v1/namespaces/shop/services";
        String service = "{metadata: {name: s}, spec: {ports: [{port: 80}], externalIPs: [%s]}}";
        assertDenied(zone.owner.create(services, service, "192.0.2.7"), "spec.externalIPs has 192.0.2.7");
        assertDenied(zone.master.delete("/api/v1/namespaces/default/services/kubernetes"), "belongs to the API server");
        zone.owner.create(services, service, "").succeeded();
        zone.owner.delete(services + "/s").succeeded();
    }

    @Test
    void imageOfAnotherProjectMustBeShared() {
        String registry = GuardedZone.SETTINGS.registry();
        podWith(registry + "/shop/web:1").succeeded();
        podWith(registry + "/busybox").succeeded();
        assertDenied(podWith("sha256:4f"), "is an image ID");
        assertDenied(podWith(registry + "/default/base:1"), "default/base belongs to another project");

        zone.administrator
                .create(
                        "/apis/rbac.authorization.k8s.io/v1/namespaces/default/rolebindings",
                        "{metadata: {name: share}, roleRef: {kind: ClusterRole, name: statemesh-image-puller}, subjects: [{kind: Group, name: 'system:serviceaccounts:shop'}]}")
                .succeeded();
        await().untilAsserted(() -> podWith(registry + "/default/base:1").succeeded());
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            shop, external.invalid/team/private:1, IfNotPresent, Always
            shop, team/private:1, Never, Always
            shop, team/private:1, null, Always
            shop, registry.invalid:50001/shop/web:1, IfNotPresent, Always
            shop, localhost.invalid/web:1, IfNotPresent, Always
            shop, registry.invalid:5000/shop/web:1, null, IfNotPresent
            shop, localhost/preloaded:1, Never, Never
            kube-system, external.invalid/driver:1, IfNotPresent, IfNotPresent
            """)
    void externalRegistryAuthorizesEveryStart(String namespace, String image, String requested, String expected) {
        String own = "image: '" + GuardedZone.SETTINGS.registry() + "/shop/web:1'";
        String containers =
                "[{name: a, %s}, {name: b, image: '%s', imagePullPolicy: %s}]".formatted(own, image, requested);

        assertThat(pullPolicies(namespace, "containers: " + containers, "containers"))
                .containsExactly("IfNotPresent", expected);
        assertThat(pullPolicies(
                        namespace,
                        "containers: [{name: c, " + own + "}], initContainers: " + containers,
                        "initContainers"))
                .containsExactly("IfNotPresent", expected);
    }

    @Test
    void externalImageIsDeniedWhileNothingSetsItsPullPolicy() {
        String bindings = "/apis/admissionregistration.k8s.io/v1beta1/mutatingadmissionpolicybindings";
        String name = "statemesh-external-images";
        zone.administrator.delete(bindings + "/" + name).succeeded();
        try {
            await().untilAsserted(() ->
                    assertDenied(podWith("team/private:1"), "team/private:1 needs imagePullPolicy: Always"));
            podWith("team/private:latest").succeeded();
            podWith("localhost/preloaded:1").succeeded();
            podWith(GuardedZone.SETTINGS.registry() + "/shop/web:1").succeeded();
        } finally {
            zone.administrator
                    .create(bindings, "{metadata: {name: %s}, spec: {policyName: %s}}", name, name)
                    .succeeded();
            await().untilAsserted(() -> podWith("team/private:1").succeeded());
        }
    }

    /** The namespace gets its label after the pod, which is then like a pod of an earlier release. */
    @Test
    void existingPodWithAnotherPullPolicyCanBeUpdated() {
        String namespace = "/api/v1/namespaces/earlier";
        String pod = "{metadata: {name: %s}, spec: {containers: [{name: c, image: 'team/private:1'}]}}";
        String pullPolicy = "/spec/containers/0/imagePullPolicy";
        zone.administrator
                .create("/api/v1/namespaces", "{metadata: {name: earlier}}")
                .succeeded();
        await().untilAsserted(() ->
                zone.administrator.create(namespace + "/pods", pod, "old").succeeded());
        zone.administrator
                .merge(namespace, "{metadata: {labels: {statemesh.net/project: earlier}}}")
                .succeeded();
        await().untilAsserted(() -> assertThat(zone.administrator
                        .create(namespace + "/pods" + DRY_RUN, pod, "new")
                        .text(pullPolicy))
                .isEqualTo("Always"));

        Answer updated = zone.administrator.merge(namespace + "/pods/old", "{metadata: {labels: {a: b}}}");

        assertThat(updated.succeeded().text(pullPolicy)).isEqualTo("IfNotPresent");
        zone.administrator.delete(namespace + "/pods/old").succeeded();
    }

    private List<String> pullPolicies(String namespace, String spec, String field) {
        return zone.administrator
                .create(
                        "/api/v1/namespaces/" + namespace + "/pods" + DRY_RUN,
                        "{metadata: {name: p}, spec: {%s}}",
                        spec)
                .succeeded()
                .body()
                .at("/spec/" + field)
                .findValuesAsText("imagePullPolicy");
    }

    private Answer podWith(String image) {
        return zone.master.create(
                "/api/v1/namespaces/shop/pods" + DRY_RUN,
                "{metadata: {name: p}, spec: {containers: [{name: c, image: i}], initContainers: [{name: i, image: '%s'}]}}",
                image);
    }
}
