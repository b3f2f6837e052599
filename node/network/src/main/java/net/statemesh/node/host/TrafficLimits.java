// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.OptionalLong;
import net.statemesh.api.node.OperatorSettings;
import net.statemesh.api.node.SettingsFile;
import net.statemesh.machine.Ipv4Range;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Enforces the operator's bandwidth and monthly traffic on pods. The node's own traffic always passes, so it stays ready. */
public final class TrafficLimits {
    public static final NftTable TABLE = new NftTable("ip", "statemesh-limits", "forwarded");

    /** The rest of the monthly traffic is for moving the replicas away. */
    private static final int MOVE_AT_PERCENT = 90;

    private static final Duration MIN_TIME_TO_MOVE = Duration.ofMinutes(5);
    private static final int MAX_PERCENT_PER_POD = 90;
    private static final long MAX_UNSAVED_BYTES = 16 << 20;

    /** The kernel's token bucket overflows at higher rates. */
    private static final long MAX_BYTES_PER_SECOND = 16_000_000_000L;

    private static final Logger LOG = LoggerFactory.getLogger(TrafficLimits.class);

    private final Path stateDirectory;
    private final Ipv4Range pods;
    private final Ipv4Range control;
    private @Nullable MonthlyTraffic traffic;
    private @Nullable MonthlyTraffic saved;
    private @Nullable String installed;
    private @Nullable OperatorSettings known;

    /** @param control the machines whose probes of TCP port 0 always pass, so that a flooding pod cannot appear stopped */
    public TrafficLimits(Path stateDirectory, Ipv4Range pods, Ipv4Range control) {
        this.control = control;
        this.stateDirectory = stateDirectory;
        this.pods = pods;
        try {
            traffic = MonthlyTraffic.read(stateDirectory).orElse(null);
        } catch (IOException e) {
            LOG.warn("this month's traffic is counted from zero: {}", e.getMessage());
        }
    }

    /** Enforces the last valid settings. If they were lost before this service started, pods are cut off. */
    public void follow(Path settingsFile, Instant now) throws IOException {
        known = SettingsFile.lastValid(settingsFile).orElse(known);
        if (known == null) {
            install(rules(true, OptionalLong.empty()));
            throw new IOException("pods are cut off, because " + settingsFile
                    + " and its backup cannot be read; run: statemesh node set");
        }
        enforce(known, now);
    }

    /** Counts the traffic since the last call, and applies the limits. */
    public void enforce(OperatorSettings settings, Instant now) throws IOException {
        MonthlyTraffic reading = MonthlyTraffic.measure(now);
        MonthlyTraffic used = traffic == null ? reading : traffic.plus(reading);
        traffic = used;
        long limit = settings.monthlyTrafficBytes().orElse(Long.MAX_VALUE);
        Path marker = stateDirectory.resolve(OperatorSettings.TRAFFIC_EXHAUSTED);
        if (used.bytes() < limit / 100 * MOVE_AT_PERCENT) {
            Files.deleteIfExists(marker);
        } else if (!Files.exists(marker)) {
            LOG.warn("the machine has used {} of {} bytes this month, so its replicas move away", used.bytes(), limit);
            try {
                Files.setLastModifiedTime(Files.createFile(marker), FileTime.from(now));
            } catch (IOException e) {
                // A full disk must not lift the limits.
                install(rules(used.bytes() >= limit, settings.bandwidthBitsPerSecond()));
                throw e;
            }
            saved = null;
        }
        boolean isCutOff = used.bytes() >= limit
                && now.isAfter(Files.getLastModifiedTime(marker).toInstant().plus(MIN_TIME_TO_MOVE));
        install(rules(isCutOff, settings.bandwidthBitsPerSecond()));
        if (saved == null || !saved.month().equals(used.month()) || used.bytes() - saved.bytes() >= MAX_UNSAVED_BYTES) {
            used.write(stateDirectory);
            saved = used;
        }
    }

    public static void remove() {
        TABLE.remove();
    }

    private String rules(boolean isCutOff, OptionalLong bitsPerSecond) {
        if (!isCutOff && bitsPerSecond.isEmpty()) {
            return "";
        }
        long rate = Math.min(bitsPerSecond.orElse(0) / Byte.SIZE, MAX_BYTES_PER_SECOND);
        return """
                table %1$s {
                    set senders { type ipv4_addr; flags dynamic; size 256; }
                    set receivers { type ipv4_addr; flags dynamic; size 256; }
                    chain sent { %3$s; }
                    chain received { %4$s; }
                    chain forwarded {
                        type filter hook forward priority filter - 5;
                        %5$s
                        ip saddr %2$s ip daddr != %2$s goto sent
                        ip daddr %2$s ip saddr != %2$s goto received
                    }
                }
                """.formatted(
                TABLE,
                pods,
                isCutOff ? "counter drop" : police("senders", "saddr", rate),
                isCutOff ? "counter drop" : police("receivers", "daddr", rate),
                isCutOff
                        ? ""
                        : "ip saddr %1$s tcp dport 0 accept; ip daddr %1$s tcp sport 0 accept".formatted(control));
    }

    /** A pod that ignores packet loss would otherwise leave nothing to its neighbours. */
    private static String police(String set, String key, long bytesPerSecond) {
        return "add @%s { ip %s limit rate over %s bytes/second } counter drop; limit rate over %s bytes/second counter drop"
                .formatted(set, key, bytesPerSecond / 100 * MAX_PERCENT_PER_POD, bytesPerSecond);
    }

    private void install(String rules) {
        if (!rules.equals(installed) || (!rules.isEmpty() && !TABLE.isIntact())) {
            TABLE.replace(rules);
            installed = rules;
        }
    }
}
