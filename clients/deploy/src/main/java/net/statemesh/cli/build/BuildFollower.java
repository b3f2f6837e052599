// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.build;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.List;
import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.ErrorKind;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.source.BuildStatus;
import net.statemesh.cli.application.Builds;
import net.statemesh.cli.application.RolloutErrors;
import net.statemesh.cli.application.Words;
import net.statemesh.cli.client.ObjectStates;
import net.statemesh.cli.operation.DeployListener;
import net.statemesh.cli.source.PlanText;

/** Passes the recorded log of one Build to a listener. It only reads, so the build does not depend on it. */
public final class BuildFollower {
    private static final Duration TIMEOUT = Duration.ofHours(3);

    private final DeployListener listener;
    private int attempt;
    private long shownLines;

    public BuildFollower(DeployListener listener) {
        this.listener = listener;
    }

    /** Waits for the end of a Build and returns it, or throws if it does not succeed. */
    public JsonNode follow(Builds builds, String name) {
        JsonNode finished = new ObjectStates(builds.api(), Builds.path(builds.project()), name)
                .await(TIMEOUT, state -> {
                    BuildStatus status = Builds.status(state.orElseThrow(() -> new StateMeshException(
                            BuildErrors.ABANDONED, "The build '" + name + "' was deleted.", "statemesh builds list")));
                    show(status);
                    return state.filter(_ -> status.phase().isFinished());
                })
                .orElseThrow(() -> new StateMeshException(
                        RolloutErrors.TIMEOUT,
                        "The build '" + name + "' has not finished after " + TIMEOUT.toHours() + " hours.",
                        "statemesh builds list"));
        BuildStatus status = Builds.status(finished);
        if (status.phase() != BuildStatus.Phase.SUCCEEDED) {
            throw new StateMeshException(
                    status.reason().isEmpty()
                            ? BuildErrors.ABANDONED
                            : new ErrorCode(
                                    status.reason(), status.errorKind() == null ? ErrorKind.USER : status.errorKind()),
                    PlanText.printable(status.message()),
                    printable(status.details()),
                    printable(status.advice()));
        }
        return finished;
    }

    /** Passes on the lines that earlier calls have not. */
    public void show(BuildStatus status) {
        if (status.attempts() != attempt) {
            attempt = status.attempts();
            shownLines = 0;
        }
        if (status.droppedLines() > shownLines) {
            listener.progress(
                    "  ! The recorded log lacks " + Words.count(status.droppedLines() - shownLines, "line") + " here.");
            shownLines = status.droppedLines();
        }
        status.log().stream()
                .skip(shownLines - status.droppedLines())
                .map(PlanText::printable)
                .forEach(this::pass);
    }

    private void pass(String line) {
        shownLines++;
        if (line.startsWith(BuildStatus.OUTPUT_PREFIX)) {
            listener.buildOutput(line.substring(BuildStatus.OUTPUT_PREFIX.length()));
        } else if (line.startsWith(BuildStatus.DONE_PREFIX)) {
            listener.done(line.substring(BuildStatus.DONE_PREFIX.length()));
        } else {
            listener.progress(line);
        }
    }

    private static List<String> printable(List<String> lines) {
        return lines.stream().map(PlanText::printable).toList();
    }
}
