// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.source.git;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalGitServerTest {
    @Test
    void onlyAServerOfTheLocalZoneIsReachedAtItsRouterAndWithItsCa(@TempDir Path work) throws IOException {
        GitAddress local = GitAddress.parse("https://git.z.statemesh.localhost:8443/team/shop.git");
        Path authority = work.resolve("router-ca.crt");

        assertThat(LocalGitServer.settings(local, "pem", work))
                .containsExactly(
                        List.of("http.curloptResolve", "git.z.statemesh.localhost:8443:198.51.100.254"),
                        List.of("http.https://git.z.statemesh.localhost:8443.sslCAInfo", authority.toString()));
        assertThat(authority).hasContent("pem");
        assertThat(LocalGitServer.settings(GitAddress.parse("https://git.example/shop.git"), "pem", work))
                .isEmpty();
    }
}
