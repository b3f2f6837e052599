// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.up;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.Kubeconfig;
import net.statemesh.launcher.component.Component;
import net.statemesh.launcher.component.Launch;
import net.statemesh.launcher.component.Site;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.folder.ZoneRecord;
import net.statemesh.launcher.program.MasterProgram;
import net.statemesh.launcher.program.Program;
import net.statemesh.launcher.program.Programs;
import net.statemesh.launcher.status.IsolationReport;
import net.statemesh.launcher.supervisor.SupervisorConfig;
import net.statemesh.launcher.supervisor.SupervisorProcess;
import org.jspecify.annotations.Nullable;

/** Starts the processes of a zone whose ground is laid, and waits for each until it does its work. */
final class Start {
    /** A server that is busy with its own start is asked again instead of waited for. */
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(3);

    private final Site site;
    private final ZoneFolder folder;
    private final ZoneRecord zone;
    private final Launch launch;
    private final Path home;
    private final Progress progress;
    private final Clock clock;
    private final SupervisorConfig processes;
    private final Readiness readiness;

    /** @param home of the person who reads the progress */
    Start(Site site, Launch launch, Path home, Progress progress, Clock clock) throws IOException {
        this.site = site;
        this.folder = site.folder();
        this.zone = site.zone();
        this.launch = launch;
        this.home = home;
        this.progress = progress;
        this.clock = clock;
        this.processes = Programs.supervised(site, launch);
        this.readiness = new Readiness(folder, processes.components(), clock, what -> progress.doing("waiting", what));
    }

    /** @param isolationChanged whether this start changes the setting {@code allowUnisolated} */
    UpResult run(boolean bare, boolean isolationChanged) throws IOException {
        new SupervisorProcess(folder).ensure(processes, launch.supervisor(), clock);
        for (Program program : Programs.SUPERVISED) {
            if (program.isEssential()) {
                await(program);
            }
        }
        List<String> warnings = isolationWarnings(isolationChanged);
        UpResult result = result(bare ? null : Example.serve(folder, site.edge(), readiness, progress), warnings);
        for (Program program : Programs.SUPERVISED) {
            if (!program.isEssential()) {
                awaitOrWarn(program);
            }
        }
        return result;
    }

    private void await(Program program) throws IOException {
        try (ApiClient api = new ApiClient(Kubeconfig.read(folder.kubeconfig()), ANSWER_TIMEOUT)) {
            for (Component component : program.components(site)) {
                if (!folder.isAsleep(component.name())) {
                    readiness.await(component.name(), () -> component.missing(api));
                    component.whenReady();
                }
            }
        }
        program.progress(site, path -> HomePath.shorten(Path.of(path), home))
                .ifPresent(line -> progress.done(line.title(), line.detail()));
    }

    private void awaitOrWarn(Program program) throws IOException {
        try {
            await(program);
        } catch (StateMeshException e) {
            progress.title("  ! " + e.sentence() + " Workloads run without it. See: statemesh logs " + program.name());
        }
    }

    private List<String> isolationWarnings(boolean awaitSetting) throws IOException {
        try (ApiClient api = new ApiClient(Kubeconfig.read(folder.kubeconfig()))) {
            if (awaitSetting) {
                readiness.await(MasterProgram.NAME, () -> IsolationReport.missingSetting(api, zone.allowUnisolated()));
            }
            return IsolationReport.warnings(api, zone.nodeNames());
        }
    }

    private UpResult result(UpResult.@Nullable Example example, List<String> isolationWarnings) {
        return new UpResult(
                zone.name(),
                folder.kubeconfig().toString(),
                folder.caCertificate().toString(),
                zone.httpsPort(),
                zone.nodeNames(),
                example,
                isolationWarnings);
    }
}
