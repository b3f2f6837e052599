// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import net.statemesh.api.application.Mounts;
import net.statemesh.cli.application.Applications;
import net.statemesh.cli.application.Releases;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.machine.FreePorts;
import org.junit.jupiter.api.Test;

/** The played nodes report that "rows" declares a volume, and give "moving" a new digest at each pull of its tag. */
class DeployedImagesTest extends EndToEndFixture {
    @Test
    void volumeThatOnlyTheNodeKnowsIsAddedAndKept() throws IOException {
        String compose = file("{name: stack, services: {ledger: {image: 'rows:1'}}}");

        assertThat(succeed("deploy", "table", "--image", "rows:1").err()).contains("VOLUME /rows, which gets a volume");
        succeed("deploy", "-f", compose);
        assertThat(succeed("deploy", "-f", compose).err()).contains("ledger  project default  unchanged");

        for (String name : List.of("table", "ledger")) {
            assertThat(stored(name).volumes()).extracting(Mounts.Volume::path).containsExactly("/rows");
        }
    }

    @Test
    void severalReplicasNeedAnExplicitAlternative() {
        Run refused = run("deploy", "pair", "--image", "rows:1", "--replicas", "2");
        assertThat(refused.code()).isNotZero();
        assertThat(refused.err()).contains("VOLUME /rows", "--shared NAME:/rows", "--scratch /rows:1Gi");

        succeed("deploy", "pair", "--scratch", "/rows:1Gi");
        assertThat(stored("pair").volumes()).isEmpty();
    }

    @Test
    void restartAndRollbackKeepTheContentAndADeployOfTheTagRenewsIt() {
        String image = "127.0.0.1:" + FreePorts.one() + "/moving:1";
        succeed("deploy", "shop", "--image", image);
        String first = pinned();

        succeed("apps", "restart", "shop");
        assertThat(pinned()).isEqualTo(first).contains("/moving@sha256:");

        succeed("deploy", "shop", "--image", image);
        assertThat(pinned()).isNotEqualTo(first);

        succeed("rollback", "shop");
        assertThat(pinned()).isEqualTo(first);
    }

    private static String pinned() {
        try (ApiClient api = api()) {
            Applications applications = new Applications(api, "default");
            return Releases.of(applications, applications.find("shop"))
                    .all()
                    .getFirst()
                    .status()
                    .images()
                    .get("shop");
        }
    }
}
