// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.Map;
import net.statemesh.api.files.FileSystemSpec;
import net.statemesh.api.price.PriceList;
import net.statemesh.api.price.Prices;
import net.statemesh.api.price.Reservation;
import net.statemesh.cli.billing.StorePart;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.Kubeconfig;
import net.statemesh.cli.nodes.ZoneNodes;
import org.junit.jupiter.api.Test;

class PriceCommandsTest extends EndToEndFixture {
    private static final ObjectMapper JSON = new ObjectMapper();

    @Test
    void pricesAreSetUnderTheCapAndADeployShowsItsCost() throws IOException {
        assertThat(run("prices", "list").err()).contains("SM-PRICE-003");
        String node = enableBilling();

        assertThat(run("prices", "set", "--node", node, "memory=0", "cpu=1").err())
                .contains("cpu=1 is above the zone's cap", "$0.0035");
        assertThat(run("prices", "set", "--node", node, "cpu=0").err())
                .contains("cpu=0 is below", "at least $0.000875");
        assertThat(run("prices", "set", "--cap", "cpu=1,50").err()).contains("cpu '1,50' contains a comma");
        assertThat(run("prices", "list", "-o", "name").out()).isEqualTo("cap\n");

        assertThat(run("prices", "set", "--cap", "cpu=0.004").code()).isZero();
        assertThat(run("prices", "set", "--node", node, "cpu=0.002").code()).isZero();
        assertThat(run("prices", "list").out())
                .containsPattern("cap +.0.004 +.0.0005")
                .containsPattern(node + " +.0.002 +.0.0005");

        assertThat(run("prices", "list").err()).contains("2Gi of memory", "are free:", "snapshots", "deleted volumes");
        assertThat(run("prices", "list", "-o", "json").out()).contains("\"free\"", "snapshots");
        assertThat(run("deploy", "web", "--image", "web:1", "--dry-run").err()).contains("at most $0.00108 per hour");

        var plan = run(
                "deploy",
                "web",
                "--image",
                "web:1",
                "--cpu",
                "100m",
                "--memory",
                "256Mi",
                "--replicas",
                "2",
                "--dry-run",
                "-o",
                "json");
        assertThat(plan.err()).contains("at most $0.00105 per hour");
        assertThat(plan.out()).containsPattern("\"maxHourlyMicros\" ?: 1050");

        var sharing = run("deploy", "web", "--image", "web:1", "--shared", "media:/media", "--dry-run", "-o", "json");
        assertThat(sharing.err()).contains("Cost of the file system media: $", "Cost of the object server");
        long stores = StorePart.ofFileSystem("media", FileSystemSpec.DEFAULT).stream()
                .map(StorePart::spec)
                .mapToLong(spec -> Prices.parse("cap", "cpu=0.004").hourlyMicros(Reservation.perReplica(spec)))
                .sum();
        assertThat(JSON.readTree(sharing.out()).path("maxHourlyMicros").asLong())
                .isGreaterThan(1080 + stores);

        assertThat(run("prices", "set", "--tier", "gold", "cpu=0.002").err()).contains("'gold' is not a trust tier");
        assertThat(run("prices", "set", "--tier", "measured", "cpu=1").err()).contains("above the zone's cap");
        assertThat(run("prices", "set", "--holdback", "time=25h").err()).contains("'time=25h' is not valid");
        assertThat(run("prices", "set", "--holdback", "vouched=101").err()).contains("from 0 to 100");
        assertThat(run("prices", "set", "--tier", "measured", "cpu=0.001").code())
                .isZero();
        assertThat(run("prices", "set", "--holdback", "vouched=10%", "time=2m").code())
                .isZero();
        var tiers = run("prices", "list");
        assertThat(tiers.out())
                .containsPattern("tier/measured +.0.001 +.0.0005")
                .containsPattern(node + " +.0.002 ");
        assertThat(tiers.err())
                .contains("100% of the earnings of unvouched nodes and 10% of those of vouched nodes for 2m.");
    }

    static String enableBilling() {
        try (ApiClient api = new ApiClient(Kubeconfig.read(zone.folder().resolve("kubeconfig")))) {
            api.create("/api/v1/namespaces", object("Namespace", PriceList.NAMESPACE));
            api.create(
                    "/api/v1/namespaces/" + PriceList.NAMESPACE + "/configmaps",
                    object("ConfigMap", PriceList.NAME)
                            .set("data", JSON.valueToTree(new PriceList(Prices.DEFAULT, 0, 60).data())));
            return ZoneNodes.names(api).getFirst();
        }
    }

    private static ObjectNode object(String kind, String name) {
        return JSON.valueToTree(Map.of("apiVersion", "v1", "kind", kind, "metadata", Map.of("name", name)));
    }
}
