// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.volumes;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.output.Sizes;
import net.statemesh.cli.store.ProjectVolumes;
import net.statemesh.cli.store.VolumeView;

/** Waits for a backup or a restore, and shows its progress. */
final class TransferWatch {
    /** Without a terminal, a line is printed for each such step. */
    private static final int PERCENT_PER_LINE = 10;

    /** @param trouble why the transfer is not advancing; empty if it is */
    record Step(String stage, long doneBytes, long totalBytes, String trouble) {
        /** Empty unless a restore is running. */
        static Optional<Step> ofRestore(VolumeView volume) {
            return Optional.ofNullable(volume.status().get("restore"))
                    .filter(_ -> !volume.text("/source").isEmpty())
                    .map(restore -> new Step(
                            "restoring",
                            restore.path("doneBytes").asLong(),
                            restore.path("totalBytes").asLong(),
                            volume.text("/message")));
        }

        long percent() {
            return totalBytes == 0 ? 0 : 100 * doneBytes / totalBytes;
        }

        String line() {
            return "  " + stage
                    + (totalBytes == 0
                            ? ""
                            : "  " + Sizes.binary(doneBytes) + " of " + Sizes.binary(totalBytes) + " (" + percent()
                                    + " %)");
        }
    }

    private final ProjectVolumes volumes;
    private final Console console;
    private final Duration timeout;
    private final boolean isTotal;
    private Step shown = new Step("", 0, 0, "");
    private int linesToRedraw;
    private boolean hasAdvanced;

    /** @param isTotal whether the timeout limits the whole wait; otherwise it limits the time without progress */
    TransferWatch(ProjectVolumes volumes, Console console, Duration timeout, boolean isTotal) {
        this.volumes = volumes;
        this.console = console;
        this.timeout = timeout;
        this.isTotal = isTotal;
    }

    /** @param doing completes "The volume is not … after 5 s" */
    VolumeView await(
            JsonNode claim, String doing, Function<VolumeView, Optional<Step>> step, Predicate<VolumeView> isDone) {
        while (true) {
            hasAdvanced = false;
            Optional<VolumeView> done = volumes.watch(claim, timeout, volume -> {
                if (isDone.test(volume)) {
                    return true;
                }
                step.apply(volume).ifPresent(this::show);
                return false;
            });
            if (done.isPresent()) {
                return done.get();
            }
            if (isTotal || !hasAdvanced) {
                throw ProjectVolumes.timedOut(
                        claim,
                        timeout,
                        doing,
                        List.of(shown.line().strip(), shown.trouble).stream()
                                .filter(text -> !text.isEmpty())
                                .toList());
            }
        }
    }

    private void show(Step step) {
        boolean isNewStage = !step.stage.equals(shown.stage);
        hasAdvanced |= isNewStage || step.doneBytes != shown.doneBytes;
        if (console.isLive()) {
            console.redraw(isNewStage ? 0 : linesToRedraw, List.of(step.line()));
            linesToRedraw = 1;
        } else if (isNewStage || step.percent() / PERCENT_PER_LINE != shown.percent() / PERCENT_PER_LINE) {
            console.progress(step.line());
        }
        if (!step.trouble.isEmpty() && shown.trouble.isEmpty()) {
            console.progress("  " + step.trouble);
            linesToRedraw = 0;
        }
        shown = step;
    }
}
