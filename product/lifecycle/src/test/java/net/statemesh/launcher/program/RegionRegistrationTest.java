// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import net.statemesh.cli.CommandEntry;
import net.statemesh.cli.Commands;
import net.statemesh.cli.Environment;
import net.statemesh.cli.Session;
import net.statemesh.client.ChainClient;
import net.statemesh.client.ChainState;
import net.statemesh.directory.GatewayEndpoint;
import net.statemesh.directory.ZoneRegistry;
import net.statemesh.gateway.GatewayKeys;
import net.statemesh.launcher.billing.BillingChoice;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.control.MachineSetup;
import net.statemesh.launcher.control.TestMachines;
import net.statemesh.launcher.control.ZoneCreation;
import net.statemesh.launcher.folder.RegionRecord;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.region.RegionOptions;
import net.statemesh.machine.FreePorts;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.validator.ValidatorConfig;
import net.statemesh.validator.ValidatorProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** What {@code zone create --region} does on a real chain, before it starts any service. */
@Tag("acceptance")
class RegionRegistrationTest {
    @TempDir
    Path root;

    private String rpc;

    @Test
    void aZoneIsRegisteredOnlyWithoutAnOverlap() throws IOException {
        ControlMachine machine = TestMachines.established(root, Instant.now());
        ZoneFolder folder = machine.folder();
        new ValidatorProgram().onControlMachine(machine).getFirst().configure();
        Path home = folder.chain().resolve("validator-1");
        List<String> ports =
                FreePorts.several(2).stream().map(port -> "127.0.0.1:" + port).toList();
        rpc = "http://" + ports.getLast();
        try (ValidatorProcess _ = ValidatorProcess.start(new ValidatorConfig(
                home,
                folder.network(),
                home.resolve("validator.key"),
                ports.getFirst(),
                null,
                List.of(),
                ports.getLast(),
                null,
                null,
                0,
                0,
                0))) {
            Path table = Files.writeString(
                    root.resolve("zones.yaml"),
                    Files.readString(Path.of("../../examples/regions.yaml"))
                            + "- {region: india, zone: in-2, range: 10.40.0.0/16}");
            assertThat(run("regions apply -f " + table)).containsPattern("eu-north-1 +10.132.0.0/14");
            ZoneRegistry before = registry();

            assertThat(run("create --region india"))
                    .contains("SM-REGION-002", "10.32.0.0/11 overlaps 10.40.0.0/16 of zone in-2");
            assertThat(run("create --region europe --key " + home.resolve("validator.key")))
                    .contains("NotAuthorized");
            assertThat(registry()).isEqualTo(before);
            assertThat(RegionRecord.home(folder)).doesNotExist();

            assertThat(run("create --region europe")).contains("sent 0x", "registered zone z");
            assertThat(run("create --region europe"))
                    .contains("registered zone z")
                    .doesNotContain("sent 0x");
            assertThat(registry().entriesIn("europe").getLast().gateway())
                    .isEqualTo(GatewayKeys.readOrGenerate(RegionRecord.home(folder))
                            .endpoint(Ipv4Range.of(machine.address()), GatewayEndpoint.DEFAULT_PORT));
            assertThat(new RegionProgram().onControlMachine(machine).getFirst().backedUp())
                    .allMatch(Files::exists);
        }
    }

    private ZoneRegistry registry() {
        return ZoneRegistry.read(ChainState.at(new ChainClient(rpc)));
    }

    private String run(String command) {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(text, true, StandardCharsets.UTF_8);
        Commands.run(
                new Environment(
                        Map.of("ETH_RPC_URL", rpc, "STATEMESH_DATA", root.toString()),
                        root,
                        InputStream.nullInputStream(),
                        out,
                        out,
                        false,
                        false,
                        false),
                List.of(CommandEntry.leaf("create", "Register.", Create::new)),
                command.split(" ", -1));
        return text.toString(StandardCharsets.UTF_8);
    }

    @Command
    final class Create implements Callable<Integer> {
        private final Session session;

        @Mixin
        private final RegionOptions region = new RegionOptions();

        Create(Session session) {
            this.session = session;
        }

        @Override
        public Integer call() throws IOException {
            region.register(
                    session,
                    new ZoneFolder(root),
                    new ZoneCreation(
                            "z",
                            "example.test",
                            "192.0.2.1",
                            false,
                            Optional.empty(),
                            Optional.empty(),
                            Map.of("chain", rpc),
                            Optional.empty()),
                    new MachineSetup(TestMachines.plane(root, Instant.now()), Optional.empty(), false),
                    BillingChoice.UNCHANGED);
            return 0;
        }
    }
}
