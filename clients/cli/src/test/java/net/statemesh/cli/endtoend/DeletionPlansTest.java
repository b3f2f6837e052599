// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import org.junit.jupiter.api.Test;

/** Without {@code --yes}, a command prints its plan and deletes nothing. */
class DeletionPlansTest extends EndToEndFixture {
    @Test
    void plansPriceWhatStaysAndWhatEnds() {
        PriceCommandsTest.enableBilling();
        succeed("databases", "create", "orders", "--no-wait");
        succeed("deploy", "shop", "--image=shop:1", "--replicas=0", "--volume=data:/data:1Gi", "--no-wait");
        String price = "up to \\$0\\.\\d+ per hour";

        await().untilAsserted(() -> assertThat(run("apps", "delete", "shop").err())
                .containsPattern("costs +The volume 'shop-data' costs " + price + " until you delete it"));
        assertThat(run("apps", "delete", "shop", "--volumes").err())
                .contains("The volume 'shop-data' (1Gi) is")
                .doesNotContain("until you delete it");
        assertThat(run("databases", "delete", "orders").err()).containsPattern("The charge of " + price + " ends");
    }
}
