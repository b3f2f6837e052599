// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import net.statemesh.api.ZoneSettings;

/**
 * The file {@code control.json}, from which all configuration of a control machine is derived.
 *
 * @param behindNat whether the machine's address belongs to a one-to-one NAT instead of one of its interfaces
 * @param settings the zone's settings when this machine last read them; the ConfigMap takes precedence
 * @param range the zone's address range in CIDR notation
 * @param ownChain whether this machine runs the validator of the zone's own chain
 * @param binaries the folder with the installed upstream executables
 * @param peers the other control machines when this one last read their list
 */
public record ControlRecord(
        int format,
        Phase phase,
        ControlMember self,
        boolean behindNat,
        ZoneSettings settings,
        String range,
        boolean ownChain,
        String binaries,
        List<ControlMember> peers) {
    public static final int FORMAT = 1;
    public static final String FILE = "control.json";

    /** The operation that has not finished on this machine, if any. */
    public enum Phase {
        CREATING("create"),
        JOINING("join"),
        RESTORING("restore"),
        ESTABLISHED("");

        /** The subcommand of {@code zone} that finishes it. */
        final String command;

        Phase(String command) {
            this.command = command;
        }
    }

    public ControlRecord {
        if (format != FORMAT) {
            throw new IllegalArgumentException("it has format " + format + ", and this version reads format " + FORMAT);
        }
        Objects.requireNonNull(phase, "phase");
        Objects.requireNonNull(self, "self");
        Objects.requireNonNull(settings, "settings");
        peers = List.copyOf(peers);
    }

    /** Returns this machine and its peers. */
    public List<ControlMember> members() {
        return Stream.concat(Stream.of(self), peers.stream())
                .sorted(Comparator.comparingInt(ControlMember::number))
                .toList();
    }

    public ControlRecord withPhase(Phase next) {
        return new ControlRecord(format, next, self, behindNat, settings, range, ownChain, binaries, peers);
    }

    public ControlRecord withSettings(ZoneSettings next) {
        return new ControlRecord(format, phase, self, behindNat, next, range, ownChain, binaries, peers);
    }

    public ControlRecord withOwnChain(boolean validates) {
        return new ControlRecord(format, phase, self, behindNat, settings, range, validates, binaries, peers);
    }

    public ControlRecord withBinaries(Path folder) {
        return new ControlRecord(format, phase, self, behindNat, settings, range, ownChain, folder.toString(), peers);
    }

    /** Takes the peers from a list of control machines that may include this one. */
    public ControlRecord withPeers(List<ControlMember> members) {
        return new ControlRecord(
                format,
                phase,
                self,
                behindNat,
                settings,
                range,
                ownChain,
                binaries,
                members.stream()
                        .filter(member -> !member.name().equals(self.name()))
                        .toList());
    }
}
