// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.upgrade;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.daemon.Backoff;
import net.statemesh.daemon.Daemon;
import net.statemesh.join.protocol.UpgradeReport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports the release of a node or an edge machine, and starts its upgrade if the operator has opted in. */
public final class UpgradePoller implements Daemon.Turn {
    private static final int MIN_POLL_SECONDS = 5;
    private static final int MAX_POLL_SECONDS = 3_600;
    private static final Duration AFTER_FAILURE = Duration.ofSeconds(30);
    private static final Backoff STARTS = new Backoff(Duration.ofMinutes(1), Duration.ofHours(1));
    private static final Logger LOG = LoggerFactory.getLogger(UpgradePoller.class);

    private List<String> target = List.of();
    private int starts;
    private Instant nextStart = Instant.EPOCH;

    private UpgradePoller() {}

    public static Daemon start() {
        return Daemon.start("upgrade", Set.of(IOException.class, StateMeshException.class), new UpgradePoller());
    }

    @Override
    public Duration take() throws IOException {
        AppliedRelease applied = AppliedRelease.read();
        UpgradeReport.Response zone;
        try {
            zone = applied.report(UpgradeReport.Step.POLL, "");
        } catch (StateMeshException e) {
            LOG.debug("event=release-not-reported", e); // The renewal of certificates logs an unavailable zone.
            return AFTER_FAILURE;
        }
        if (zone.obstacle().isEmpty()
                && !zone.hasFailed()
                && Files.exists(PackageSource.FILE)
                && applied.isBehind(zone)) {
            startUpgrade(List.of(zone.release(), zone.kubernetes()));
        }
        return Duration.ofSeconds(Math.clamp(zone.pollSeconds(), MIN_POLL_SECONDS, MAX_POLL_SECONDS));
    }

    private void startUpgrade(List<String> wanted) throws IOException {
        boolean isNew = !wanted.equals(target);
        if ((isNew || Instant.now().isAfter(nextStart)) && !UpgradeProcess.isRunning()) {
            target = wanted;
            starts = isNew ? 1 : starts + 1;
            nextStart = Instant.now().plus(STARTS.after(starts));
            LOG.info("event=starting-upgrade release={}", wanted.getFirst());
            UpgradeProcess.start("node", "upgrade", "--follow");
        }
    }
}
