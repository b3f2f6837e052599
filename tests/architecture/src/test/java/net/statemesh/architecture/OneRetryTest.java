// SPDX-License-Identifier: Apache-2.0
package net.statemesh.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Retries, backoffs and work queues have one implementation each, in {@code foundation/daemon}. */
class OneRetryTest {
    private static final String PACKAGE_ROOT = "src/main/java/net/statemesh";

    /** These carry state from one attempt to the next, translate the last failure, or lie below that module. */
    private static final Set<String> OWN_ATTEMPTS = Set.of(
            "files/client/Committer",
            "images/RegistryExchange",
            "kube/embedded/crud/Updater",
            "kube/embedded/view/ViewWrites",
            "machine/FreePorts");

    /** These poll or reconnect, so they also pause when nothing was thrown, or never give up. */
    private static final Set<String> POLLERS = Set.of(
            "cli/application/LogFollower",
            "cli/bridge/TransferCommand",
            "cli/client/ObjectStates",
            "cli/url/FirstAnswer",
            "files/MountDaemon",
            "files/client/ServiceLink",
            "payments/evm/Chain");

    /** These wake a single loop with a semaphore. New controllers use a work queue. */
    private static final Set<String> SIGNALLERS = Set.of(
            "ingress/route/Demands",
            "mesh/Checkpoint",
            "mesh/Reconciler",
            "node/RuntimeWatch",
            "node/dns/KnownNames",
            "node/pod/Fence",
            "node/pod/KubeletFence",
            "node/wall/IsolationGuard",
            "node/wall/NodePorts",
            "node/wall/PodDatapath",
            "storage/StorageService",
            "zone/autoscale/AutoscaleController");

    @Test
    void attemptsAreCountedByRetry() throws IOException {
        assertThat(sourcesWith("for \\(int (attempts?|failures) = \\d; ;", OWN_ATTEMPTS))
                .containsExactly("daemon/Retry");
    }

    @Test
    void onlyPollersSleepForABackoffThemselves() throws IOException {
        assertThat(sourcesWith("(sleep|parkNanos)\\([^;]*\\.after\\(", POLLERS)).isEmpty();
    }

    /** SystemProgram lies below the module of Backoff, and the pauses of Renewal grow fourfold. */
    @Test
    void pausesAreDoubledByBackoff() throws IOException {
        String pause = "(?i:pause|delay|backoff)\\w*";
        assertThat(sourcesWith(
                        "\\b2 \\* " + pause + "|" + pause + " (\\*=? 2\\b|<<)|multipliedBy\\(1L <<",
                        Set.of("machine/SystemProgram", "zone/plan/certificate/Renewal")))
                .containsExactly("daemon/Backoff");
    }

    @Test
    void changesAreCoalescedByWorkQueue() throws IOException {
        assertThat(sourcesWith("\\.drainPermits\\(", SIGNALLERS)).isEmpty();
    }

    /** Reads the sources, because class files do not show loops or arithmetic. */
    private static Set<String> sourcesWith(String regex, Set<String> exceptions) throws IOException {
        Pattern pattern = Pattern.compile(regex);
        Set<String> found = new TreeSet<>();
        for (Path module : Rooms.all().values()) {
            for (Path file : Rooms.sources(module)) {
                if (!module.startsWith(Rooms.ROOT.resolve("tests"))
                        && pattern.matcher(Files.readString(file)).find()) {
                    found.add(module.resolve(PACKAGE_ROOT)
                            .relativize(file)
                            .toString()
                            .replace(".java", ""));
                }
            }
        }
        found.removeAll(exceptions);

        return found;
    }
}
