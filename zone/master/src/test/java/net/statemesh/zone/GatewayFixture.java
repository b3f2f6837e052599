// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone;

import static net.statemesh.zone.TestZone.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceList;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.NonNamespaceOperation;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.util.List;
import java.util.Locale;
import net.statemesh.zone.plan.gateway.GatewayApi;

/** The Gateway API in a cluster: definitions that take any fields, and objects from YAML. */
public record GatewayFixture(KubernetesClient admin, String namespace) {
    private static final String API = GatewayApi.GROUP + "/" + GatewayApi.VERSION;

    /** Returns when the master has made its class, and accepted it. */
    public void install() {
        for (String kind : List.of(
                GatewayApi.CLASS,
                GatewayApi.GATEWAY,
                GatewayApi.HTTP_ROUTE,
                GatewayApi.GRPC_ROUTE,
                GatewayApi.BACKEND_TLS_POLICY)) {
            admin.resource("""
                    apiVersion: apiextensions.k8s.io/v1
                    kind: CustomResourceDefinition
                    metadata: {name: %1$s.%2$s, annotations: {api-approved.kubernetes.io: 'unapproved, for tests'}}
                    spec:
                      group: %2$s
                      scope: %3$s
                      names: {kind: %4$s, plural: %1$s}
                      versions:
                      - name: v1
                        served: true
                        storage: true
                        subresources: {status: {}}
                        schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
                    """.formatted(
                                    plural(kind),
                                    GatewayApi.GROUP,
                                    kind.equals(GatewayApi.CLASS) ? "Cluster" : "Namespaced",
                                    kind))
                    .serverSideApply();
        }
        await().until(() -> status(GatewayApi.CLASS, "statemesh")
                .at("/conditions/0/status")
                .asText()
                .equals("True"));
    }

    private static String plural(String kind) {
        return kind.toLowerCase(Locale.ROOT).replace("policy", "policie") + (kind.endsWith("s") ? "es" : "s");
    }

    private NonNamespaceOperation<
                    GenericKubernetesResource, GenericKubernetesResourceList, Resource<GenericKubernetesResource>>
            objects(String kind) {
        boolean isNamespaced = !kind.equals(GatewayApi.CLASS);
        var all = admin.genericKubernetesResources(new ResourceDefinitionContext.Builder()
                .withGroup(GatewayApi.GROUP)
                .withVersion(GatewayApi.VERSION)
                .withKind(kind)
                .withPlural(plural(kind))
                .withNamespaced(isNamespaced)
                .build());
        return isNamespaced ? all.inNamespace(namespace) : all;
    }

    /** Makes or changes one; the spec is YAML on one line. */
    public void apply(String kind, String name, String spec) {
        String text = "{apiVersion: %s, kind: %s, metadata: {name: %s}, spec: {%s}}".formatted(API, kind, name, spec);
        objects(kind)
                .resource(admin.getKubernetesSerialization().unmarshal("---\n" + text, GenericKubernetesResource.class))
                .serverSideApply();
    }

    /** Applies a BackendTLSPolicy for a Service that a route uses, and waits until the master has accepted it. */
    public void requireTls(String service) {
        apply(
                GatewayApi.BACKEND_TLS_POLICY,
                service,
                "targetRefs: [{kind: Service, name: " + service
                        + "}], validation: {hostname: backend.test, wellKnownCACertificates: System}");
        await().until(() -> status(GatewayApi.BACKEND_TLS_POLICY, service)
                .at("/ancestors/0/conditions/0/status")
                .asText()
                .equals("True"));
    }

    public void delete(String kind, String name) {
        objects(kind).withName(name).delete();
    }

    public JsonNode status(String kind, String name) {
        return admin.getKubernetesSerialization()
                .convertValue(objects(kind).withName(name).get(), JsonNode.class)
                .path("status");
    }

    /** Waits until the message of a route's condition {@code Accepted} has these words, and gives it. */
    public String awaitVerdict(String kind, String name, String words) {
        return await().until(
                        () -> status(kind, name)
                                .at("/parents/0/conditions/0/message")
                                .asText(),
                        message -> message.contains(words));
    }
}
