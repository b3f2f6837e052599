// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.health;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.billing.escrow.AccountingProgress;
import net.statemesh.cli.health.Check;
import net.statemesh.cli.health.Observations;
import net.statemesh.cluster.upstream.ControlVersions;
import net.statemesh.identity.PemFiles;
import net.statemesh.launcher.process.ProcessTable;
import net.statemesh.launcher.supervisor.Listening;
import net.statemesh.launcher.supervisor.SupervisorProcess;
import net.statemesh.machine.HttpCall;
import net.statemesh.machine.Json;

/** One round of observations on a machine. Each method starts one, and {@link #await} collects the results. */
public final class Probes {
    private static final int TIMEOUT_MILLIS = 8_000;
    private static final int MAX_BYTES = 4 << 20;
    private static final String LATEST_BLOCK = """
            {"jsonrpc": "2.0", "id": 1, "method": "eth_getBlockByNumber", "params": ["latest", false]}""";

    private final Observations observations = new Observations();
    private final String logsCommand;
    private final int timeoutMillis;

    /** @param logsCommand prints a log when the component's name is appended */
    public Probes(String logsCommand) {
        this(logsCommand, TIMEOUT_MILLIS);
    }

    Probes(String logsCommand, int timeoutMillis) {
        this.logsCommand = logsCommand;
        this.timeoutMillis = timeoutMillis;
    }

    /** Checks the process, and then asks for a {@code problem}, which only warns while the component {@code isStarting} */
    public void component(String name, long pid, boolean isStarting, Supplier<Optional<String>> problem) {
        observations.one("component", name, readLog(name), () -> {
            if (pid == 0) {
                return Check.failing(
                        "component",
                        name,
                        "It does not run.",
                        name.equals(SupervisorProcess.NAME)
                                ? "Run 'statemesh host start', or 'statemesh up' for a local zone."
                                : readLog(name));
            }
            if (ProcessTable.isSuspended(pid)) {
                return Check.failing(
                        "component", name, "A signal has suspended its process.", "Run 'kill -CONT " + pid + "'.");
            }
            return problem.get()
                    .map(why -> Check.failing("component", name, "It is not ready (" + why + ").", readLog(name))
                            .toleratedIf(isStarting))
                    .orElseGet(() -> Check.passing("component", name, "It runs."));
        });
    }

    /** Returns a problem unless the URL responds, with any status. */
    public static Optional<String> unlessResponding(URI url) {
        try (HttpCall call = new HttpCall(url, TIMEOUT_MILLIS, TIMEOUT_MILLIS)) {
            call.status();
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(url + " does not respond: " + e.getMessage());
        }
    }

    /** Asks the first endpoint that responds. The results name no URL, because it can contain an API key. */
    public void chain(List<String> urls, Path networkFile) {
        if (urls.isEmpty()) {
            return;
        }
        observations.one(
                "chain",
                "",
                MachineRules.CHAIN_REMEDY,
                () -> urls.stream()
                        .flatMap(url -> latestBlock(url, networkFile, timeoutMillis / urls.size()).stream())
                        .findFirst()
                        .orElseGet(() -> Check.failing(
                                "chain", "", "No chain node returns its latest block.", MachineRules.CHAIN_REMEDY)));
    }

    private static Optional<Check> latestBlock(String url, Path networkFile, int timeoutMillis) {
        Instant now = Instant.now();
        try (HttpCall call = new HttpCall(URI.create(url), timeoutMillis, timeoutMillis)) {
            call.postJson(LATEST_BLOCK.getBytes(StandardCharsets.UTF_8));
            JsonNode block = Json.treeOrMissing(call.text(MAX_BYTES)).path("result");
            return Optional.of(MachineRules.chain(
                    Long.decode(block.path("number").asText()),
                    Instant.ofEpochSecond(Long.decode(block.path("timestamp").asText())),
                    idleInterval(networkFile),
                    now));
        } catch (IOException | IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    private static Duration idleInterval(Path networkFile) throws IOException {
        return Duration.ofMillis(
                Files.isReadable(networkFile)
                        ? Json.treeOrMissing(Files.readAllBytes(networkFile))
                                .at("/rules/emptyBlockMillis")
                                .asLong()
                        : 0);
    }

    /** A standby has no progress, so it checks that one of the billing API's {@code addresses} accepts connections. */
    public void billing(URI status, List<String> addresses) {
        String remedy = readLog("billing");
        observations.many("billing", "", remedy, () -> {
            try (HttpCall call = new HttpCall(status.resolve(AccountingProgress.PATH), timeoutMillis, timeoutMillis)) {
                if (call.status() != HttpURLConnection.HTTP_NOT_FOUND) {
                    return MachineRules.billing(
                            Json.tolerant().readValue(call.body(MAX_BYTES), AccountingProgress.class), remedy);
                }
            }
            return addresses.stream().anyMatch(Listening::at)
                    ? List.of()
                    : List.of(Check.failing("billing", "", "Billing is active on no machine.", remedy));
        });
    }

    /** Reports the worst certificate, or the first to expire. */
    public void certificates(List<Path> files, String renewer) {
        observations.one(
                "certificates",
                "",
                readLog(renewer),
                () -> files.stream()
                        .map(file -> Map.entry(
                                String.valueOf(file.getFileName()),
                                PemFiles.readCertificates(file).getFirst()))
                        .sorted(Comparator.comparing(
                                each -> each.getValue().getNotAfter().toInstant()))
                        .map(each -> MachineRules.certificate(
                                each.getKey(),
                                each.getValue().getNotBefore().toInstant(),
                                each.getValue().getNotAfter().toInstant(),
                                Instant.now(),
                                readLog(renewer)))
                        .max(Comparator.comparing(Check::verdict))
                        .orElseThrow());
    }

    /** The function {@code reserve} maps the disk's size to the space that must stay free, in bytes */
    public void disk(Path folder, LongUnaryOperator reserve) {
        observations.one(
                "disk",
                "",
                "Check the disk of " + folder + ".",
                () -> MachineRules.disk(
                        folder,
                        folder.toFile().getUsableSpace(),
                        reserve.applyAsLong(folder.toFile().getTotalSpace())));
    }

    /** Warns about the interfaces that lack their XDP filter. The router serves without it. */
    public void filter(Callable<List<String>> unfiltered) {
        String remedy = readLog("shield");
        observations.one("filter", "", remedy, () -> {
            try {
                List<String> names = unfiltered.call();
                return names.isEmpty()
                        ? Check.passing("filter", "", "No XDP filter is missing.")
                        : Check.warning(
                                "filter",
                                "",
                                "The router runs without the XDP filter on " + String.join(", ", names) + ".",
                                remedy);
            } catch (IOException | StateMeshException e) {
                return Check.warning("filter", "", "The XDP filter cannot be attached: " + e.getMessage(), remedy);
            }
        });
    }

    /** Judges by the pending and firing {@code alerts} of Prometheus whether this machine delivers them. */
    public void delivery(Callable<List<JsonNode>> alerts) {
        String remedy = readLog("alertmanager");
        observations.one(AlertStandby.CHECK, "", remedy, () -> {
            try {
                return AlertStandby.delivery(alerts.call(), remedy);
            } catch (IOException _) {
                return AlertStandby.delivery(List.of(), readLog("prometheus"));
            }
        });
    }

    public void support(Supplier<ControlVersions> versions) {
        observations.one(
                "support", "", MachineRules.SUPPORT_REMEDY, () -> MachineRules.support(versions.get(), Instant.now()));
    }

    public List<Check> await(String machine, Duration timeout) {
        return observations.await(timeout).stream()
                .map(check -> check.on(machine).toleratedIf(check.name().equals("support")))
                .toList();
    }

    private String readLog(String component) {
        return "Run '" + logsCommand + " " + component + "'.";
    }
}
