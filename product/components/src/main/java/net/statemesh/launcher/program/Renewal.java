// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import java.io.IOException;
import java.nio.file.Files;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;
import net.statemesh.launcher.component.Component;
import net.statemesh.launcher.component.Site;
import net.statemesh.launcher.folder.JsonFile;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.folder.ZoneRecord;
import net.statemesh.launcher.pki.ZoneIdentity;
import net.statemesh.launcher.pki.ZonePki;
import net.statemesh.launcher.process.Termination;
import net.statemesh.launcher.supervisor.ComponentRecord;

/**
 * Renews certificates before they expire. A process reads its certificate at startup, so those that received a new one are terminated, and the
 * supervisor starts them again; workloads keep running. Storage services are left to {@link StorageRenewal}, which restarts one at a time.
 */
public final class Renewal {
    private static final Logger LOG = Logger.getLogger(Renewal.class.getName());
    private static final long GRACE_MILLIS = 10_000;

    private final ZoneFolder folder;
    private final Clock clock;

    public Renewal(ZoneFolder folder, Clock clock) {
        this.folder = folder;
        this.clock = clock;
    }

    /** Looks at every certificate; does nothing while all of them are good for long enough. */
    public void run() {
        try {
            Optional<ZoneRecord> zone = JsonFile.read(folder.zoneJson(), ZoneRecord.class);
            if (zone.isPresent()) {
                run(zone.get());
            }
        } catch (IOException e) {
            LOG.log(Level.SEVERE, "event=certificates-not-renewed", e);
        }
    }

    /** The same, and it writes what the processes of this zone are configured with. */
    public void run(ZoneRecord zone) throws IOException {
        Site site = new Site(folder, zone);
        new ZonePki(folder, zone, clock, new SecureRandom()).ensure(Programs.identities(site));
        Programs.writeFiles(site);
        for (ComponentRecord outdated : outdated(site)) {
            boolean gone = Termination.end(outdated.process(), GRACE_MILLIS);
            LOG.log(Level.INFO, "component={0} event=certificate-renewed ended={1}", new Object[] {outdated.name(), gone
            });
        }
    }

    /** Processes that started before their certificate was written, in this pass or in one that was cut off. */
    List<ComponentRecord> outdated(Site site) throws IOException {
        List<ComponentRecord> outdated = new ArrayList<>();
        List<Component> components = Programs.SUPERVISED.stream()
                .filter(program -> !(program instanceof StorageProgram))
                .flatMap(program -> program.components(site).stream())
                .toList();
        for (Component component : components) {
            Optional<ComponentRecord> running =
                    ComponentRecord.read(folder, component.name()).filter(ComponentRecord::isAlive);
            if (running.isPresent() && isOlder(Instant.parse(running.get().since()), component.identities())) {
                outdated.add(running.get());
            }
        }
        return outdated;
    }

    private boolean isOlder(Instant start, List<ZoneIdentity> identities) throws IOException {
        for (ZoneIdentity identity : identities) {
            if (start.isBefore(Files.getLastModifiedTime(folder.certificate(identity.name()))
                    .toInstant())) {
                return true;
            }
        }
        return false;
    }
}
