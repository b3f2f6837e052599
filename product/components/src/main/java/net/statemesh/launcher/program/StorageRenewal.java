// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import net.statemesh.daemon.Daemon;
import net.statemesh.launcher.component.Component;
import net.statemesh.launcher.component.Site;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.folder.ZoneRecord.NodeRecord;
import net.statemesh.launcher.process.Termination;
import net.statemesh.launcher.supervisor.ComponentRecord;

/**
 * Makes the storage services of a zone on this machine load renewed certificates. It runs in the supervisor only, so two rolling restarts never
 * overlap: {@code up} renews the files and waits for the result.
 */
final class StorageRenewal implements RollingRestart.Services {
    private static final Duration CHECKS = Duration.ofSeconds(5);
    private static final Duration AFTER_POSTPONING = Duration.ofHours(1);
    private static final long GRACE_MILLIS = 10_000;

    private final Site site;
    private final Clock clock;

    StorageRenewal(Site site, Clock clock) {
        this.site = site;
        this.clock = clock;
    }

    static Daemon start(ZoneFolder folder, Clock clock) {
        return Daemon.start(
                "storage-renewal",
                Set.of(IOException.class),
                () -> new RollingRestart(new StorageRenewal(Site.in(folder), clock)).run() ? CHECKS : AFTER_POSTPONING);
    }

    @Override
    public List<String> outdated() throws IOException {
        List<String> outdated = new ArrayList<>();
        for (Component service : new StorageProgram().components(site)) {
            if (isOutdated(service.name())) {
                outdated.add(service.name());
            }
        }
        return outdated;
    }

    /** A certificate that is dated in the future, after the clock was set back, must not cause restarts without end. */
    boolean isOutdated(String service) throws IOException {
        Optional<ComponentRecord> running = running(service);
        if (running.isEmpty()) {
            return false;
        }
        Instant written =
                Files.getLastModifiedTime(site.folder().certificate(service)).toInstant();
        return Instant.parse(running.get().since()).isBefore(written) && !written.isAfter(clock.instant());
    }

    private Optional<ComponentRecord> running(String service) throws IOException {
        return ComponentRecord.read(site.folder(), service).filter(ComponentRecord::isAlive);
    }

    @Override
    public void terminate(String service) throws IOException {
        Optional<ComponentRecord> running = running(service);
        if (running.isPresent() && !Termination.end(running.get().process(), GRACE_MILLIS)) {
            throw new IOException(service + " did not exit after SIGKILL");
        }
    }

    @Override
    public Set<String> problems() {
        Set<String> problems = new HashSet<>();
        for (NodeRecord node : site.zone().nodes()) {
            String service = Programs.onNode(new StorageProgram(), node.name());
            if (!Files.exists(site.folder().powerOff(service))) {
                problems.addAll(ReadyPage.lines(StorageProgram.status(node), StorageProgram.SYNCED)
                        .orElse(List.of(service + " does not respond")));
            }
        }
        return problems;
    }

    @Override
    public void pause(Duration duration) throws InterruptedException {
        Thread.sleep(duration);
    }
}
