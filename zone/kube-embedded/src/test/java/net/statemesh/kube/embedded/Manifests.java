// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** The smallest valid object of each workload kind, and where it is sent. */
final class Manifests {
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final String POD = "containers: [{name: web, image: 'web:1'}]";
    private static final String SELECTED =
            "selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {" + POD + "}}";
    private static final String JOB = "template: {spec: {restartPolicy: Never, " + POD + "}}";
    private static final String WEBHOOKS = """
            webhooks: [{name: check.example.org, sideEffects: None, admissionReviewVersions: [v1],
              clientConfig: {service: {namespace: default, name: hook}},
              rules: [{operations: [CREATE], apiGroups: [example.org], apiVersions: [v1], resources: [boats]}]}]""";

    /** Where a kind's objects are, and what the smallest says besides its name. */
    private record Sample(String collection, String fields) {}

    private static final Map<String, Sample> SAMPLES = Map.ofEntries(
            namespaced("apis/apps/v1", "deployments", "spec: {" + SELECTED + "}"),
            namespaced("apis/apps/v1", "replicasets", "spec: {" + SELECTED + "}"),
            namespaced("apis/apps/v1", "statefulsets", "spec: {serviceName: web, " + SELECTED + "}"),
            namespaced("apis/apps/v1", "daemonsets", "spec: {" + SELECTED + "}"),
            namespaced("apis/apps/v1", "controllerrevisions", "revision: 1, data: {spec: {paused: false}}"),
            namespaced(
                    "api/v1",
                    "replicationcontrollers",
                    "spec: {template: {metadata: {labels: {app: web}}, spec: {" + POD + "}}}"),
            namespaced("api/v1", "podtemplates", "template: {spec: {" + POD + "}}"),
            namespaced("api/v1", "limitranges", "spec: {limits: [{type: Container, max: {cpu: 2}}]}"),
            namespaced("apis/batch/v1", "jobs", "spec: {" + JOB + "}"),
            namespaced(
                    "apis/batch/v1", "cronjobs", "spec: {schedule: '0 3 * * *', jobTemplate: {spec: {" + JOB + "}}}"),
            namespaced(
                    "apis/autoscaling/v2",
                    "horizontalpodautoscalers",
                    "spec: {maxReplicas: 3, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}"),
            namespaced(
                    "apis/policy/v1",
                    "poddisruptionbudgets",
                    "spec: {minAvailable: 1, selector: {matchLabels: {app: web}}}"),
            namespaced("apis/networking.k8s.io/v1", "ingresses", """
                    spec: {rules: [{host: shop.example.org, http: {paths: [
                      {path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}}]}"""),
            global("networking.k8s.io", "ingressclasses", "spec: {controller: example.org/router}"),
            global("scheduling.k8s.io", "priorityclasses", "value: 10"),
            global("node.k8s.io", "runtimeclasses", "handler: runc"),
            global("admissionregistration.k8s.io", "mutatingwebhookconfigurations", WEBHOOKS),
            global("admissionregistration.k8s.io", "validatingwebhookconfigurations", WEBHOOKS));

    private Manifests() {}

    static List<String> resources() {
        return SAMPLES.keySet().stream().sorted().toList();
    }

    static String collection(String resource) {
        return SAMPLES.get(resource).collection();
    }

    static ObjectNode of(String resource, String name) {
        return (ObjectNode)
                yaml("{metadata: {name: " + name + "}, " + SAMPLES.get(resource).fields() + "}");
    }

    /** The smallest object with the values at JSON pointers replaced: {@code /spec/replicas=2; /spec/selector=null}. */
    static ObjectNode of(String resource, String name, String changes) {
        return changed(of(resource, name), changes);
    }

    static ObjectNode changed(JsonNode original, String changes) {
        ObjectNode object = original.deepCopy();
        for (String change : changes.split(";", -1)) {
            String[] parts = change.strip().split("=", 2);
            int last = parts[0].lastIndexOf('/');
            ObjectNode parent = last == 0 ? object : object.withObject(parts[0].substring(0, last));
            parent.set(
                    parts[0].substring(last + 1),
                    yaml("{value: " + parts[1] + "}").path("value"));
        }
        return object;
    }

    static JsonNode yaml(String text) {
        return MAPPER.valueToTree(new Load(LoadSettings.builder().build()).loadFromString(text));
    }

    private static Map.Entry<String, Sample> namespaced(String version, String resource, String fields) {
        return Map.entry(resource, new Sample("/" + version + "/namespaces/default/" + resource, fields));
    }

    private static Map.Entry<String, Sample> global(String group, String resource, String fields) {
        return Map.entry(resource, new Sample("/apis/" + group + "/v1/" + resource, fields));
    }
}
