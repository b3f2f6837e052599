// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A second user with a project of their own, beside the owner of the example. */
abstract class SecondUser extends ZoneSubject<EmbeddedZone> {
    private static final String USER = "carol";
    private static final String PROJECT = "carols";

    SecondUser(EmbeddedZone zone) {
        super(zone);
    }

    @Test
    void userDeploysAFolderGetsNoImageOfAnotherProjectAndIsRevoked(@TempDir Path home) throws IOException {
        Path credentials =
                Files.writeString(home.resolve("credentials"), zone.admin().ok("users", "add", USER));
        zone.admin().ok("projects", "create", PROJECT, "--owner", USER);
        Actor carol = new Actor(home, home.resolve("login"));
        carol.shell()
                .run(
                        "sh",
                        "-c",
                        "\"$0\" login --data \"$STATEMESH_DATA\" < \"$1\"",
                        Shell.statemesh(),
                        credentials.toString())
                .succeeded();

        assertThat(carol.ok("projects", "list", "-o", "name").lines()).containsExactly(PROJECT);
        String url = carol.ok("deploy", "page", "-p", PROJECT, "--path", site(home.resolve("page"), "by carol"))
                .strip();
        assertThat(zone.curl(url, "-f").succeeded()).isEqualTo("by carol");
        assertThat(carol.ok("apps", "releases", "page", "-p", PROJECT)).contains(USER);
        assertThat(carol.kubectl("get", "all,endpoints").succeeded()).contains("service/page");

        Shell.Result foreign = carol.statemesh("deploy", "copy", "-p", PROJECT, "--image", image());
        assertThat(foreign.exitCode()).as(foreign.all()).isEqualTo(2);
        assertThat(foreign.err()).contains("has not shared its images");

        zone.admin().ok("users", "revoke", USER);
        assertThat(carol.statemesh("apps", "list", "-p", PROJECT).exitCode()).isEqualTo(4);
        zone.admin().ok("projects", "delete", PROJECT, "--yes");
        Path repository = zone.folder().resolve("registry/images/docker/registry/v2/repositories/" + PROJECT + "/page");
        await().until(() -> Files.notExists(repository.resolve("_layers/sha256")));
    }
}
