// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RegionCommandsTest {
    @TempDir
    Path home;

    @Test
    void usingAZoneKeepsTheUserAndTheProject() throws IOException {
        ZoneContext.useLogin(home, login("alice", "eu-1"), "shop");
        login("alice", "eu-2");
        login("bob", "eu-2");
        Files.writeString(login("alice", "damaged").resolve("kubeconfig"), "{");

        assertThat(run("zones use eu-2").err()).contains("zone eu-2 as alice, project shop");
        assertThat(run("zones list").out()).containsPattern("\\* +eu-2 +alice").hasLineCount(4);
        assertThat(run("zones use bob@eu-2").err()).contains("as bob");
    }

    @Test
    void anAmbiguousOrUnknownZoneChangesNothing() throws IOException {
        login("alice", "eu-2");
        login("bob", "eu-2");

        assertThat(run("zones use eu-2").err()).contains("several credentials", "bob@eu-2");
        assertThat(run("zones use eu2").err()).contains("SM-REGION-001");
        assertThat(ZoneContext.fileIn(home)).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource({
        "deploy web --image x --failover,require --region",
        "deploy web --image x --region r --zone z,cannot be combined",
        "deploy web --image x --region r --cpu two,is not a quantity",
        "peers allow shop.eu-2,ZONE/PROJECT",
        "peers allow eu-2/shop --share-domain,applies to a zone",
        "peers allow eu-2/shop --relay 10,applies to 'peers allow ZONE'",
        "peers revoke eu-2 --relay 10,--relay 0",
        "peers allow eu-2 --relay -1,takes 0 to 100000",
        "peers allow eu-2 --relay 100001,takes 0 to 100000",
        "peers allow eu-2/*,ZONE/PROJECT"
    })
    void aMistakeIsExplained(String command, String message) {
        CommandRun result = run(command);

        assertThat(result.err()).contains(message);
        assertThat(result.exitCode()).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{}|one list",
                "[{region: r, zone: z, rang: x}]|rang",
                "[{region: r, zone: z, status: up}]|live or planned",
                "[{region: r, zone: z}, {region: s, zone: z}]|listed twice",
                "[{zone: z}]|line 1: region",
                "[{region: r, zone: z, range: 10.0.0.1/16}]|line 1: range"
            })
    void aBadFileIsRefusedBeforeTheChainIsAsked(String content, String message) throws IOException {
        assertThat(run("regions apply -f " + Files.writeString(home.resolve("zones.yaml"), content))
                        .err())
                .contains(message);
    }

    private Path login(String user, String zone) throws IOException {
        Path folder = Files.createDirectories(home.resolve(".statemesh/logins/" + user + "@" + zone));
        Files.writeString(folder.resolve("login"), user + "\n");
        Files.writeString(folder.resolve("kubeconfig"), "clusters: [{name: " + zone + "}]");
        return folder;
    }

    private CommandRun run(String command) {
        return CommandRun.of(home, Map.of(), List.of(), command.split(" ", -1));
    }
}
