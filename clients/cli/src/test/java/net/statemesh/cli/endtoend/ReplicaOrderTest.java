// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import net.statemesh.api.Annotations;
import net.statemesh.api.Labels;
import net.statemesh.cli.application.Logs;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.Kubeconfig;
import net.statemesh.machine.Json;
import org.junit.jupiter.api.Test;

class ReplicaOrderTest extends EndToEndFixture {
    /** Straight after a deploy, {@code exec} must not choose a replica of the previous release. */
    @Test
    void drainingReplicasComeLast() {
        try (ApiClient api = new ApiClient(Kubeconfig.read(zone.folder().resolve("kubeconfig")))) {
            ObjectNode draining = replica("web-a");
            draining.withObject("/metadata/annotations").put(Annotations.DRAINING_SINCE, "2027-01-01T00:00:00Z");
            api.create("/api/v1/namespaces/default/pods", draining);
            api.create("/api/v1/namespaces/default/pods", replica("web-b"));

            assertThat(new Logs(api, "default").sources("web"))
                    .map(Logs.Source::pod)
                    .containsExactly("web-b", "web-a");
        }
    }

    private static ObjectNode replica(String name) {
        ObjectNode pod = Json.object().put("apiVersion", "v1").put("kind", "Pod");
        pod.putObject("metadata").put("name", name).putObject("labels").put(Labels.APPLICATION, "web");
        pod.withArray("/spec/containers").addObject().put("name", "web").put("image", "web:1");
        return pod;
    }
}
