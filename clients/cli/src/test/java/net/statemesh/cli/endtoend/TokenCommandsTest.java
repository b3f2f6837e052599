// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import net.statemesh.cli.client.DeployToken;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TokenCommandsTest extends EndToEndFixture {
    private static final int NOT_AUTHORISED = 4;

    @TempDir
    Path runner;

    private String token(String name, String application) {
        var made = run("tokens", "create", name, "--app", application);
        assertThat(made.code()).as(made.err()).isZero();
        assertThat(made.out().lines()).hasSize(1);
        return made.out();
    }

    /** On a machine that knows no zone. */
    private Run with(String token, String... arguments) {
        return run(Map.of(DeployToken.VARIABLE, token), runner, arguments);
    }

    @Test
    void tokenDeploysItsApplicationAndDoesNothingElse() {
        deploy("neighbour", "other:1");
        String token = token("ci", "shop");
        for (String image : List.of("shop:1", "shop:2")) {
            var deployed = with(token, "deploy", "shop", "--image", image, "--port", "8080");
            assertThat(deployed.code()).as(deployed.err()).isZero();
        }
        assertThat(run("apps", "releases", "shop").out()).contains("token:ci");
        assertThat(with(token, "deploy", "shop", "--image", "crash:3").err())
                .contains("rolled back", "panic: no database");
        for (String line : List.of(
                "deploy neighbour --image evil:1",
                "deploy another --image evil:1",
                "deploy shop --image shop:4 --project statemesh-system",
                "apps list",
                "delete shop --yes",
                "exec shop true",
                "run --app shop --no-wait",
                "tokens create more --app neighbour")) {
            assertThat(with(token, line.split(" ", -1)).code()).as(line).isEqualTo(NOT_AUTHORISED);
        }
    }

    @Test
    void applicationWithAVolumeIsDeployedToo() {
        var deployed =
                with(token("db", "db"), "deploy", "db", "--image", "db:1", "--volume", "data:/data:1Gi", "--dry-run");
        assertThat(deployed.code()).as(deployed.err()).isZero();
    }

    @Test
    void revokedTokenDoesNotComeBackWithItsName() {
        String first = token("turned", "blog");
        assertThat(run("tokens", "create", "turned", "--app", "blog").err()).contains("cannot be shown again");
        assertThat(run("tokens", "list").out()).contains("turned", "blog").doesNotContain("statemesh1_");
        assertThat(run("tokens", "revoke", "turned").code()).isZero();
        String second = token("turned", "blog");
        assertThat(with(first, "deploy", "blog", "--image", "blog:1").code()).isEqualTo(NOT_AUTHORISED);
        assertThat(with(second, "deploy", "blog", "--image", "blog:1").code()).isZero();
    }

    @Test
    void damagedOrExpiredTokenIsNamedAndNotRepeated() {
        String token = token("cut", "wiki");
        var cut = with(token.substring(0, token.length() / 2), "apps", "info", "wiki");
        assertThat(cut.err())
                .contains("STATEMESH_TOKEN is not a deploy token: it is cut off")
                .doesNotContain(token.substring(11, 40));
        String old = new DeployToken(
                        "old",
                        "default",
                        URI.create("https://127.0.0.1:1"),
                        null,
                        null,
                        null,
                        "2020-01-01T00:00:00Z",
                        "x")
                .text();
        assertThat(with(old, "apps", "info", "wiki").err()).contains("'old' expired at 2020-01-01");
    }
}
