// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import net.statemesh.daemon.StatusPages;
import net.statemesh.launcher.component.Site;
import net.statemesh.launcher.folder.ChainRecord;
import net.statemesh.launcher.folder.ChainRecord.ValidatorRecord;
import net.statemesh.launcher.folder.JsonFile;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.folder.ZoneRecord;
import net.statemesh.machine.FreePorts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ValidatorTroublesTest {
    @TempDir
    Path root;

    @Test
    void nodeOfAnotherZoneAtItsPortIsNotTakenForIt() throws IOException {
        StatusPages.Page status = StatusPages.Page.verdict(true, "{\"result\": {\"node\": \"abc@127.0.0.1:5050\"}}");
        int port = FreePorts.one();
        String rpc = "127.0.0.1:" + port;
        assertThat(ValidatorProgram.missingAt(rpc, "abc")).contains("nothing listens at " + rpc);
        try (StatusPages _ = StatusPages.start(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), port), Map.of("/", () -> status))) {
            assertThat(ValidatorProgram.missingAt(rpc, "abc")).isEmpty();
            assertThat(ValidatorProgram.missingAt(rpc, "def")).contains("another node responds at " + rpc);
        }
    }

    @Test
    void validatorThatCannotDoItsWorkIsAProblemAndOneThatCatchesUpIsNone() throws Exception {
        assertThat(troubles(false, "it has other blocks\nrefused: event 7"))
                .containsExactly("validator-1: it has other blocks");
        assertThat(troubles(false, "catching up")).isEmpty();
        assertThat(troubles(true, "ok")).isEmpty();
    }

    private List<String> troubles(boolean isGood, String text) throws Exception {
        ZoneRecord zone = new ZoneRecord("z", "statemesh.localhost", 8443, 8080, 6440, 64, "", List.of(), List.of());
        Site site = new Site(new ZoneFolder(root), zone);
        try (StatusPages pages = StatusPages.start(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                Map.of("/readyz", () -> StatusPages.Page.verdict(isGood, text)))) {
            int port = pages.address().getPort();
            JsonFile.write(
                    site.folder().chainJson(), ChainRecord.of(List.of(new ValidatorRecord("validator-1", 1, 1, port))));
            return ValidatorProgram.troubles(site);
        }
    }
}
