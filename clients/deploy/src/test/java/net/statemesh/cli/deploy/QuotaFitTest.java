// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.Map;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.cli.application.Statuses;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuotaFitTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'cpu': 1          | 'replicas': 3 | CPU: the deploy needs 1500m, and the quota is 1
            'cpu': 1          | 'replicas': 2 |
            'cpu': 1          | 'replicas': 3, 'stopped': true |
            'cpu': 1          | 'autoscaling': {'maxReplicas': 9} |
            'memory': '48Mi'  | 'replicas': 2 | memory: the deploy needs 64Mi, and the quota is 48Mi
            'pods': 1         | 'replicas': 2 | replicas: the deploy needs 2, and the quota is 1
            'applications': 0 | 'replicas': 0 | applications: the deploy needs 1, and the quota is 0
            'storage': '1Gi'  | 'volumes': [{'name': 'a', 'path': '/a', 'size': '2Gi'}] | storage: the deploy needs 2Gi, and the quota is 1Gi
            'storage': '1Gi'  | 'volumes': [{'name': 'a', 'path': '/a'}] |
            """)
    void everyLimitIsCompared(String quota, String fields, String excess) throws JsonProcessingException {
        QuotaFit fit = fit(json("{'spec': {'quota': {" + quota + "}}}"), Map.of(), Map.of("a", spec("1", fields)));

        assertThat(String.join("; ", fit.excesses())).isEqualTo(excess == null ? "" : excess);
    }

    @Test
    void otherApplicationsCountAsFarAsTheyRun() throws JsonProcessingException {
        Map<String, ApplicationSpec> present = Map.of("other", spec("1", "'replicas': 2"));
        Map<String, ApplicationSpec> wanted = Map.of("a", spec("1", "'replicas': 1"));

        assertThat(fit(oneCpu("1"), present, wanted).excesses())
                .containsExactly(
                        "CPU: the deploy needs 500m, and the quota is 1, of which the rest of the project uses 1");
        assertThat(fit(oneCpu("500m"), present, wanted).excesses()).isEmpty();
        assertThat(fit(oneCpu("1"), Map.of(), wanted).excesses()).isEmpty();
    }

    @Test
    void usageOfTheReplacedApplicationIsNotCountedTwice() throws JsonProcessingException {
        ApplicationSpec one = spec("1", "'replicas': 1");
        ApplicationSpec two = spec("1", "'replicas': 2");
        JsonNode twoApplications =
                json("{'spec': {'quota': {'applications': 2}}, 'status': {'usage': {'applications': 1}}}");

        assertThat(fit(oneCpu("500m"), Map.of("a", one, "refused", two), Map.of("a", two))
                        .excesses())
                .isEmpty();
        assertThat(fit(twoApplications, Map.of("a", one, "statemesh-objects", one), Map.of("a", one, "b", one))
                        .excesses())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"other-data, 0, 0", "other-data, 1, 1", "a-data, 1, 0", "a-data, 3, 0"})
    void storageCountsTheClaimsThatExist(String claim, long gibibytes, int excesses) throws JsonProcessingException {
        ApplicationSpec spec = spec("1", "'volumes': [{'name': 'data', 'path': '/a', 'size': '2Gi'}]");
        QuotaFit fit = new QuotaFit(
                json("{'spec': {'quota': {'storage': '2Gi'}}}"),
                Map.of("other", spec),
                Map.of("a", spec),
                Map.of(claim, gibibytes << 30));

        assertThat(fit.excesses()).hasSize(excesses);
    }

    @Test
    void applicationOverTheQuotaCanShrink() throws JsonProcessingException {
        QuotaFit fit =
                fit(oneCpu("1"), Map.of("a", spec("1", "'replicas': 5")), Map.of("a", spec("1", "'replicas': 4")));

        assertThat(fit.excesses()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            2 | 'replicas': 2                                   | 1
            2 | 'replicas': 1                                   | 0
            1 | 'replicas': 2                                   | 0
            2 | 'replicas': 2, 'updateStrategy': 'Simultaneous' | 0
            """)
    void rollingUpdateWithoutCapacityGetsAWarning(String tag, String fields, int warnings)
            throws JsonProcessingException {
        QuotaFit fit = fit(oneCpu("1"), Map.of("a", spec("1", fields)), Map.of("a", spec(tag, fields)));

        assertThat(fit.excesses()).isEmpty();
        assertThat(fit.warnings()).hasSize(warnings);
    }

    @Test
    void singleReplicaIsAdvisedToGetALargerQuotaOrToStop() throws JsonProcessingException {
        QuotaFit fit = fit(
                json("{'spec': {'quota': {'pods': 1}}}"),
                Map.of("a", spec("1", "'replicas': 1")),
                Map.of("a", spec("2", "'replicas': 1")));

        assertThat(fit.warnings().getFirst())
                .contains("larger quota", "stop the application first")
                .doesNotContain("fewer");
    }

    private static QuotaFit fit(
            JsonNode project, Map<String, ApplicationSpec> present, Map<String, ApplicationSpec> wanted) {
        return new QuotaFit(project, present, wanted, Map.of());
    }

    private static JsonNode oneCpu(String used) throws JsonProcessingException {
        return json("{'spec': {'quota': {'cpu': '1'}}, 'status': {'usage': {'cpu': '" + used + "'}}}");
    }

    private static ApplicationSpec spec(String tag, String fields) throws JsonProcessingException {
        return Statuses.spec(json("{'spec': {" + fields + ", 'containers': [{'name': 'a', 'image': 'a:" + tag
                + "', 'resources': {'limits': {'cpu': '500m'}}}]}}"));
    }

    private static JsonNode json(String text) throws JsonProcessingException {
        return new ObjectMapper().readTree(text.replace('\'', '"'));
    }
}
