// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.pod;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import org.junit.jupiter.api.Test;

class PodSupportTest {
    @Test
    void eachRefusedFieldIsNamedOnce() throws JsonProcessingException {
        JsonNode spec = new ObjectMapper().readTree("""
                {"hostNetwork": true, "hostPID": true, "runtimeClassName": "kata",
                 "volumes": [{"name": "proc", "hostPath": {"path": "/proc"}}],
                 "containers": [{"name": "main", "image": "exporter:1", "ports": [{"containerPort": 80, "hostPort": 80}]}]}""");
        assertThat(PodSupport.problems("shop", spec))
                .extracting(problem -> problem.split(" ", 2)[0])
                .containsExactly(
                        "spec.hostNetwork",
                        "spec.hostPID",
                        "spec.volumes[proc].hostPath",
                        "spec.containers[main].ports",
                        "spec.runtimeClassName");
        assertThat(PodSupport.problems("statemesh-system", spec)).noneMatch(problem -> problem.contains("hostPath"));
    }

    @Test
    void ordinaryPodHasNoProblems() throws JsonProcessingException {
        JsonNode spec = new ObjectMapper().readTree("""
                {"hostNetwork": false, "securityContext": {}, "volumes": [{"name": "tmp", "emptyDir": {}}],
                 "containers": [{"name": "main", "ports": [{"containerPort": 80}], "resources": {"limits": {"cpu": 1}}}]}""");
        assertThat(PodSupport.problems("shop", spec)).isEmpty();
    }
}
