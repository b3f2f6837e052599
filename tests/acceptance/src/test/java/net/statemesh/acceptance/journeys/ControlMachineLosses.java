// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import net.statemesh.acceptance.Shell;

/** The first zone grows to three control machines and loses each of them. Nobody repairs anything, and every capability continues. */
final class ControlMachineLosses extends NetworkJourney {
    private static final String BACKUP = "/etc/statemesh/join.age";
    private static final String PASSPHRASE = "STATEMESH_ZONE_PASSPHRASE=twelve-characters ";
    private static final String STREAMING =
            "PGPASSWORD=$(cat /var/lib/statemesh/zone/postgres/password) psql -XAt -h 127.0.0.1 -p 15430 -U billing"
                    + " -c \"select count(*) from pg_stat_replication where state = 'streaming'\"";
    private static final long MILLICORES = 250;
    /** Every full minute is also the start of a billing period. */
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private static final int CONTROL_WEIGHT = 300;

    /** A machine that is cut off keeps restarting its services, which would starve the two that have the quorum. */
    private static final int ISOLATED_WEIGHT = 50;

    private final ZoneCpu firstZone = new ZoneCpu(setup.zone().folder());
    private final ZoneCpu secondZone;
    private final List<String> entries = new ArrayList<>();
    private String survivor = Setup.CONTROL_MACHINE;
    private Instant steadySince;
    private String replica;
    private String diaryUrl;

    ControlMachineLosses(Customer customer, ZoneCpu secondZone) throws IOException, InterruptedException {
        super(customer);
        this.secondZone = secondZone;
    }

    /** The wallet pays before the other machines join, so that the ledger is an existing one when it is first replicated. */
    @Override
    void perform() throws IOException {
        setup.fund("wallet", "send", wallet.address(), dollars(DEPOSIT_MICROS));
        pay(customer);
        step("The customer deploys.");
        owner().ok("members", "add", wallet.address());
        logins.forEach(login -> deployPage(login.actor(), APPLICATION, APPLICATION, "--cpu=" + MILLICORES + "m"));
        diaryUrl = deployPage("diary", "diary", "--volume=data:/data:320Mi");
        awaitCallsAcross();
        // From here on, the second zone only has to carry traffic, and the new machines need its CPU time.
        remote.admin()
                .on(
                        Setup.CONTROL_MACHINE,
                        "statemesh host stop billing postgres zone-storage zone-master enrollment kube-controller-manager chain zone-maintenance")
                .succeeded();
        remote.admin().on("node-1", "statemesh host stop tower").succeeded();
        secondZone.freeze();
        setup.admin()
                .on(survivor, PASSPHRASE + "statemesh zone backup --no-images " + BACKUP)
                .succeeded();
        for (String machine : List.of("control-2", "control-3")) {
            step(machine + " joins.");
            String address = setup.admin().ok("dev", "node", "add", machine).strip();
            Files.copy(onHost(survivor, BACKUP), onHost(machine, BACKUP));
            setup.admin()
                    .on(
                            machine,
                            PASSPHRASE
                                    + "statemesh zone join %s --no-install --machine %s --address %s %s %s"
                                            .formatted(
                                                    BACKUP,
                                                    machine,
                                                    address,
                                                    Shell.LONG_TIMEOUT,
                                                    Optional.ofNullable(System.getProperty("statemesh.binaries"))
                                                            .map("--binaries "::concat)
                                                            .orElse("")))
                    .succeeded();
        }

        for (String node : setup.zone().nodes()) {
            eventually(() -> assertThat(Shell.json(onHost(node, "/etc/statemesh/tower.json"))
                            .path("rpc"))
                    .hasSize(3));
        }
        replica = replica();
        steadySince = Instant.now().truncatedTo(ChronoUnit.MINUTES).plus(MINUTE);
    }

    @Override
    public void finish() throws IOException, InterruptedException {
        String primary = awaitReplicatedLedger();
        step("The ledger's primary " + primary + " is cut off.");
        useOtherThan(primary);
        setup.admin().ok("dev", "node", "isolate", primary);
        firstZone.setWeight(primary, ISOLATED_WEIGHT);
        verify();
        firstZone.setWeight(primary, CONTROL_WEIGHT);
        setup.zone().startNode(primary);
        for (String machine : List.of("control-2", "control-3", Setup.CONTROL_MACHINE)) {
            step(machine + " loses power while " + awaitReplicatedLedger() + " has the ledger's primary.");
            useOtherThan(machine);
            setup.zone().killNode(machine);
            verify();
            if (!machine.equals(Setup.CONTROL_MACHINE)) {
                setup.zone().startNode(machine);
            }
        }
        assertEverySecondIsChargedOnce();
        anEdgeMachineBecomesTheGateway();
    }

    private void anEdgeMachineBecomesTheGateway() {
        String edge = "edge-1";
        String invitation = "/etc/statemesh/node.invitation";
        String address = setup.admin().ok("dev", "node", "add", edge).strip();
        setup.admin()
                .ok("zone", "edge", "invite", edge, onHost(edge, invitation).toString(), "--address=" + address);
        setup.admin().on(edge, "statemesh node join --no-install " + invitation).succeeded();
        eventually(() -> assertThat(
                        setup.admin().on(edge, "wg show smregion peers").succeeded())
                .isNotBlank());
        eventually(() -> assertThat(
                        setup.admin().on(survivor, "wg show smregion peers").succeeded())
                .isBlank());
        secondZone.whileThawed(this::awaitCallsAcross);
        step("The zones call each other through an edge machine.");
    }

    /** Waits for each capability to resume. Each needs something that happens after the call has begun. */
    @Override
    void verify() throws IOException, InterruptedException {
        Instant start = Instant.now();
        long epoch =
                json(owner(), "chain", "status", "--rpc=" + rpc).path("epoch").asLong();
        eventually(() -> owner().kubectl("get", "pods").succeeded());
        secondZone.whileThawed(this::awaitCallsAcross);
        step("  The zones call each other.");
        eventually(this::signIn);
        deployWithVolume();
        step("  Sign-in, a deploy, a pull and the volume work.");
        eventually(() -> assertThat(json(owner(), "settlement", "status", "--rpc=" + rpc)
                        .at("/final/periodEnd")
                        .asLong())
                .isGreaterThan(start.getEpochSecond()));
        awaitSettledCharges(customer, 0);
        eventually(() -> {
            String nodeSet = setup.admin()
                    .kubectl(
                            "get",
                            "configmap",
                            "node-set",
                            "-n",
                            "statemesh-system",
                            "-o",
                            "jsonpath={.metadata.annotations.statemesh\\.net/epoch}")
                    .succeeded();
            assertThat(Long.parseLong(nodeSet)).isGreaterThanOrEqualTo(epoch);
            assertThat(setup.admin().ok("node", "list")).doesNotContain("jailed", "unelected");
        });
        step("  A later period is settled, and both nodes are elected again.");
    }

    private void signIn() throws IOException, InterruptedException {
        String message = console("challenge", Map.of("address", wallet.address()))
                .path("message")
                .asText();
        String signature = wallet.cast(
                rpc,
                "wallet",
                "sign",
                "--keystore=" + wallet.key(),
                "--password-file=" + wallet.key().resolveSibling("password"),
                message);
        assertThat(console("", Map.of("message", message, "signature", signature))
                        .toString())
                .containsIgnoringCase(wallet.address());
    }

    private JsonNode console(String step, Map<String, String> body) {
        String origin =
                "https://console.local-1.statemesh.localhost:" + setup.zone().httpsPort();
        return request(
                        origin + "/api/login/wallet" + (step.isEmpty() ? "" : "/" + step),
                        "--header",
                        "Origin: " + origin,
                        "--json",
                        new ObjectMapper().valueToTree(body).toString())
                .json();
    }

    /** A new page is a new image, which the node must pull. Its new pod must attach the volume again. */
    private void deployWithVolume() {
        String entry = "entry-" + entries.size();
        entries.add(entry);
        eventually(() -> deployPage("diary", entry, "--no-wait"));
        eventually(() -> assertThat(request(diaryUrl).succeeded()).isEqualTo(entry));
        String write = "cd /data; echo %1$s >%1$s; busybox sync %1$s .; busybox cat entry-*".formatted(entry);
        eventually(() ->
                assertThat(exec(owner(), "diary", write).succeeded().lines()).containsExactlyElementsOf(entries));
    }

    private Shell.Result request(String url, String... options) {
        return owner().curl(
                        url,
                        words(
                                List.of(
                                        "--fail-with-body",
                                        "--max-time",
                                        Integer.toString(RESPONSE_SECONDS),
                                        "--connect-to",
                                        "::" + setup.addressOf(survivor) + ":"),
                                options));
    }

    /** One replica has run throughout, so the bill must have its CPU for exactly that time. */
    private void assertEverySecondIsChargedOnce() {
        assertThat(replica()).as("the replica that has run since the start").isEqualTo(replica);
        Instant end = Instant.now().truncatedTo(ChronoUnit.MINUTES);
        eventually(() -> {
            JsonNode lines = json(owner(), "bill", "--from=" + steadySince, "--to=" + end)
                    .findPath("lines");
            assertThat(lines.valueStream()
                            .filter(line -> line.path("workload").asText().equals(APPLICATION)
                                    && line.path("meter").asText().equalsIgnoreCase("cpu"))
                            .mapToLong(line -> line.path("quantity").asLong())
                            .sum())
                    .as("%s", lines)
                    .isEqualTo(MILLICORES * Duration.between(steadySince, end).toSeconds());
        });
        awaitVerifiedBill(customer, awaitSettledCharges(customer, 0));
        step("Every second from " + steadySince + " to " + end + " is charged once.");
    }

    private String replica() {
        return awaitReplicas(owner(), APPLICATION, 1)
                .getFirst()
                .at("/metadata/uid")
                .asText();
    }

    /** Waits until all three machines work, and returns the one with the ledger's primary. */
    private String awaitReplicatedLedger() {
        AtomicReference<String> primary = new AtomicReference<>();
        eventually(() -> {
            JsonNode machines = setup.admin()
                    .on(survivor, "statemesh zone control list -o json")
                    .json();
            assertThat(machines.findValuesAsText("api")).containsExactly("true", "true", "true");
            JsonNode ledger = setup.admin()
                    .kubectl("get", "configmap", "ledger-sync", "-n", "statemesh-ledger", "-o", "json")
                    .json()
                    .at("/metadata/annotations");
            assertThat(ledger.path("sync_standby").asText()).isNotEmpty();
            primary.set(ledger.path("leader").asText());
            assertThat(setup.admin().on(primary.get(), STREAMING).succeeded().strip())
                    .isEqualTo("2");
        });
        return primary.get();
    }

    /** Names below localhost resolve to one machine, so the test does what a client of {@code api.ZONE.DOMAIN} does when an address fails. */
    private void useOtherThan(String machine) throws IOException {
        survivor = machine.equals("control-2") ? "control-3" : "control-2";
        for (Path file : List.of(owner().kubeconfig(), setup.admin().kubeconfig())) {
            Files.writeString(
                    file,
                    Files.readString(file)
                            .replaceAll("https://[\\d.]+:6443", "https://" + setup.addressOf(survivor) + ":6443"));
        }
    }

    private Path onHost(String machine, String file) {
        return setup.zone().folder().resolve("nodes/" + machine + file);
    }
}
