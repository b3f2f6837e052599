// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.up;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import net.statemesh.launcher.folder.JsonFile;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.supervisor.ComponentRecord;
import net.statemesh.launcher.supervisor.ComponentSpec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReadinessTest {
    @TempDir
    Path root;

    @Test
    void processFromBeforeAnUpgradeIsNotReadyHoweverItAnswers() throws IOException {
        ZoneFolder folder = new ZoneFolder(root);
        Files.createDirectories(folder.run());
        ComponentSpec wanted = new ComponentSpec("master", List.of("master"), Map.of(), List.of(), List.of(), "new");
        Readiness readiness = new Readiness(folder, List.of(wanted), Clock.systemUTC(), _ -> {});
        assertThat(readiness.outdated("master")).isPresent();
        JsonFile.write(folder.componentRecord("master"), record("old"));
        assertThat(readiness.outdated("master")).isPresent();
        JsonFile.write(folder.componentRecord("master"), record("new"));
        assertThat(readiness.outdated("master")).isEmpty();
    }

    @Test
    void longWaitSaysOnceAMinuteWhatIsMissing() throws IOException {
        AtomicReference<Instant> now = new AtomicReference<>(Instant.EPOCH);
        InstantSource time = now::get;
        List<String> said = new ArrayList<>();
        Readiness readiness = new Readiness(new ZoneFolder(root), List.of(), time.withZone(ZoneOffset.UTC), said::add);

        readiness.await("agent", () -> {
            long seconds = now.updateAndGet(before -> before.plusSeconds(40)).getEpochSecond();
            return seconds <= 200 ? Optional.of("not ready after " + seconds + " s") : Optional.empty();
        });

        assertThat(said).containsExactly("agent: not ready after 80 s", "agent: not ready after 160 s");
    }

    @Test
    void onlyExitsSinceTheStartMakeWaitingHopeless() throws IOException {
        ZoneFolder folder = new ZoneFolder(root);
        Instant start = Instant.EPOCH.plusSeconds(60);
        Readiness readiness = new Readiness(folder, List.of(), Clock.fixed(start, ZoneOffset.UTC), _ -> {});
        Iterator<Optional<String>> answers =
                List.of(Optional.of("not yet"), Optional.<String>empty()).iterator();

        JsonFile.write(folder.componentRecord("master"), exitedAt(Instant.EPOCH));
        readiness.await("master", answers::next);

        JsonFile.write(folder.componentRecord("master"), exitedAt(start));
        assertThatThrownBy(() -> readiness.await("master", () -> Optional.of("not yet")))
                .hasMessageContaining("master keeps exiting: exit code 1");
    }

    private static ComponentRecord exitedAt(Instant time) {
        return new ComponentRecord(
                "master",
                0,
                0,
                time.toString(),
                List.of("master"),
                3,
                "1",
                new ComponentRecord.Exit(time.toString(), "exit code 1"));
    }

    private static ComponentRecord record(String version) {
        return new ComponentRecord("master", 1, 1, Instant.EPOCH.toString(), List.of("master"), 0, version, null);
    }
}
