// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.manifest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.util.List;
import java.util.Map;
import net.statemesh.api.error.StateMeshException;
import org.junit.jupiter.api.Test;

class ManifestSetTest {
    @Test
    void objectsComeInTheOrderOfWritingWithTheirLines() {
        ManifestSet set = read("""
                {apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, metadata: {name: judge}}
                ---
                # a template that gave nothing
                ---
                apiVersion: v1
                kind: List
                items:
                  - {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}}
                  - {apiVersion: v1, kind: Secret, metadata: {name: key}}
                ---
                {apiVersion: v1, kind: Namespace, metadata: {name: shop}}
                """);
        assertThat(set.manifests())
                .extracting(manifest -> manifest + " " + manifest.origin())
                .containsExactly(
                        "namespace/shop all.yaml:11",
                        "secret/key all.yaml:9",
                        "deployment/web all.yaml:8",
                        "validatingwebhookconfiguration/judge all.yaml:1");
    }

    @Test
    void whatHelmMakesOnlyForTestsOrDeletionIsLeftOut() {
        String hook =
                "{apiVersion: batch/v1, kind: Job, metadata: {name: %s, annotations: {helm.sh/hook: '%s'}}}\n---\n";
        ManifestSet set = read(hook.formatted("try", "test")
                + hook.formatted("wipe", "pre-delete")
                + hook.formatted("init", "post-install,post-upgrade"));
        assertThat(set.manifests()).extracting(Manifest::name).containsExactly("init");
        assertThat(set.notes()).hasSize(2).last().asString().contains("all.yaml:3", "job/wipe", "pre-delete");
    }

    @Test
    void whatAServerSetIsLeftOutAndNullsOnlyOfKubernetesOwnKinds() {
        String object =
                "{apiVersion: %s, kind: K, metadata: {name: a, uid: u, resourceVersion: '7'}, spec: {a: null}, status: {}}\n---\n";
        assertThat(read(object.formatted("apps/v1")
                                + object.formatted("networking.k8s.io/v1")
                                + object.formatted("example.org/v1"))
                        .manifests())
                .extracting(manifest -> manifest.object()
                        .without(List.of("apiVersion", "kind"))
                        .toString()
                        .replace("\"", ""))
                .containsExactly(
                        "{metadata:{name:a},spec:{}}",
                        "{metadata:{name:a},spec:{}}",
                        "{metadata:{name:a},spec:{a:null}}");
    }

    @Test
    void allMistakesAreToldWithTheirLines() {
        StateMeshException refusal = catchThrowableOfType(StateMeshException.class, () -> read("""
                replicaCount: 1
                ---
                {apiVersion: batch/v1, kind: Job, metadata: {generateName: a-}}
                ---
                apiVersion: v1
                kind: List
                items:
                  - apiVersion: statemesh.net/v1alpha1
                    kind: Application
                    metadata: {name: a}
                    spec: {replica: 1, containers: [{name: a, image: a}]}
                """));
        assertThat(refusal.evidence())
                .satisfiesExactly(
                        first -> assertThat(first)
                                .isEqualTo("all.yaml:1: the accepted value is an object with apiVersion and kind"),
                        second -> assertThat(second).startsWith("all.yaml:3: Job needs a metadata.name"),
                        third -> assertThat(third).startsWith("all.yaml line 11: spec.replica is"));
    }

    @Test
    void aMistakeInAnApplicationMakesNoOtherKindOfIt() {
        assertThat(ManifestSet.hasOnlyApplications(
                        "{apiVersion: statemesh.net/v1, kind: Aplication}\n---\n{kind: Application}", "a"))
                .isTrue();
        assertThat(ManifestSet.hasOnlyApplications("{apiVersion: argoproj.io/v1alpha1, kind: Application}", "a"))
                .isFalse();
    }

    private static ManifestSet read(String text) {
        return ManifestSet.read(Map.of("all.yaml", text));
    }
}
