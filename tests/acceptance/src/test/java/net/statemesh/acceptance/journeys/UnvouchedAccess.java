// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import net.statemesh.acceptance.Shell;

/**
 * Checks what the API server allows an unvouched node. It changes nothing.
 *
 * @param project has an application, a Secret and a volume, and no pod on the node
 */
record UnvouchedAccess(GuestOperator guest, String project) {
    private static final String OWN_API = "/apis/statemesh.net/v1alpha1";

    void assertConfined() {
        assertThat(run("auth", "whoami", "-o", "json").succeeded())
                .contains("system:node:" + guest.name(), "statemesh:unvouched");
        assertNetworkIsReadable();
        assertProjectIsHidden();
        assertZoneIsHidden();
        assertTrustIsFixed();
    }

    private void assertNetworkIsReadable() {
        String namespace = "/namespaces/" + project;
        for (String path : List.of(
                "/api/v1" + namespace + "/services",
                "/apis/discovery.k8s.io/v1" + namespace + "/endpointslices",
                "/apis/networking.k8s.io/v1" + namespace + "/networkpolicies")) {
            assertThat(get(path).json().path("items")).as(path).isNotEmpty();
        }
        assertThat(get("/api/v1/namespaces").succeeded()).contains(project);
        get("/api/v1/namespaces/statemesh-system/secrets/health-" + guest.name())
                .succeeded();
    }

    private void assertProjectIsHidden() {
        String namespace = "/namespaces/" + project + "/";
        List.of("pods", "secrets", "configmaps", "persistentvolumeclaims", "events", "serviceaccounts")
                .forEach(kind -> assertForbidden("/api/v1" + namespace + kind));
        List.of("applications", "releases", "volumes", "histories")
                .forEach(kind -> assertForbidden(OWN_API + namespace + kind));
        assertForbidden(OWN_API + "/projects/" + project);
        assertForbidden("/apis/metrics.k8s.io/v1beta1" + namespace + "pods");
        List<JsonNode> pods = get("/apis/discovery.k8s.io/v1" + namespace + "endpointslices")
                .json()
                .findValues("targetRef");
        pods.forEach(pod -> assertForbidden(
                "/api/v1" + namespace + "pods/" + pod.path("name").asText()));
    }

    private void assertZoneIsHidden() {
        List.of(
                        "pods",
                        "persistentvolumes",
                        "namespaces/statemesh-volumes/secrets",
                        "namespaces/statemesh-system/secrets",
                        "namespaces/statemesh-grants/configmaps",
                        "namespaces/statemesh-metering/configmaps")
                .forEach(path -> assertForbidden("/api/v1/" + path));
        for (JsonNode other : get("/api/v1/nodes").json().path("items")) {
            String name = other.at("/metadata/name").asText();
            for (String field : List.of("images", "volumesInUse", "volumesAttached")) {
                assertThat(other.path("status").path(field))
                        .as("%s of %s", field, name)
                        .isEmpty();
            }
            if (!name.equals(guest.name())) {
                assertForbidden("/api/v1/namespaces/statemesh-system/secrets/health-" + name);
                assertForbidden("/api/v1/nodes/" + name + "/proxy/pods");
            }
        }
    }

    private void assertTrustIsFixed() {
        for (String subresource : List.of("", "/status")) {
            for (String label : List.of(
                    "'statemesh.net/trust':'vouched'",
                    "'statemesh.net/trust':null",
                    "'statemesh.net/owner':'other'",
                    "'statemesh.net/subnet':'other'")) {
                assertDenied(patch(subresource, "{'metadata':{'labels':{" + label + "}}}"), "may not change its label");
            }
            assertDenied(
                    patch(subresource, "{'metadata':{'annotations':{'grant.statemesh.net/standing':'{}'}}}"),
                    "may not change its annotation");
        }
        assertDenied(patch("", "{'spec':{'taints':null}}"), "not allowed to modify taints");
    }

    private Shell.Result patch(String subresource, String json) {
        String path = "/api/v1/nodes/" + guest.name() + subresource + "?dryRun=All";
        return guest.patch(path, json.replace('\'', '"'));
    }

    private void assertForbidden(String path) {
        assertThat(get(path).err()).as(path).contains("Forbidden");
    }

    private static void assertDenied(Shell.Result result, String reason) {
        assertThat(result.exitCode()).as(result.all()).isNotZero();
        assertThat(result.out()).contains(reason);
    }

    private Shell.Result get(String path) {
        return run("get", "--raw", path);
    }

    private Shell.Result run(String... arguments) {
        return guest.kubectl(arguments);
    }
}
