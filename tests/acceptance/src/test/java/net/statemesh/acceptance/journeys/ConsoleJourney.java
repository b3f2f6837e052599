// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import net.statemesh.acceptance.Shell;

/** The owner deploys an application in Chromium, and comes back to it later. The steps are in the console's browser tests. */
final class ConsoleJourney extends Journey {
    private static final Path INSTALL = ROOT.resolve("clients/console/src/main/web/install");
    private static final Path BROWSE = ROOT.resolve("clients/console/src/test/web/browse");

    private String image;

    ConsoleJourney(Customer customer) {
        super(customer);
    }

    @Override
    void perform() {
        // npm needs the user's own settings, so the tools are installed before HOME changes.
        new Shell().run(INSTALL.toString()).succeeded();
        deployPage("pages", "Deployed in a browser", "--replicas=0");
        image = imageOf("pages");
        browse("first-visit");
    }

    @Override
    void verify() {
        eventually(() -> json(owner(), "console"));
        eventually(() ->
                assertThat(exec(owner(), "shop", "echo $MODE").succeeded()).isEqualTo("browser\n"));
        browse("later-visit");
    }

    private void browse(String scenario) {
        setup.admin()
                .shell()
                .with("SIGN_IN_LINK", json(owner(), "console").path("url").asText())
                .with("PROJECT", customer.name())
                .with("IMAGE", image)
                .run(BROWSE.toString(), scenario)
                .succeeded();
    }
}
