// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.operation;

import java.util.List;
import net.statemesh.api.application.ReplicaStatus;

/**
 * Receives the progress of a deploy or an operation, one call at a time, but not always on the same thread. The deploy waits for each
 * call. All text is plain, and can contain whatever users and their builds wrote.
 */
public interface DeployListener {
    DeployListener SILENT = new DeployListener() {
        @Override
        public void progress(String line) {}

        @Override
        public void done(String line) {}
    };

    /** A line about work that is under way. A warning begins with {@code "  ! "}. */
    void progress(String line);

    /** A step that has completed. */
    void done(String line);

    /**
     * How a source folder is going to be built.
     *
     * @param dockerfile empty if the folder needs none
     */
    default void buildPlan(List<String> summary, String dockerfile) {
        summary.forEach(this::progress);
    }

    /** The name of the Job that has been created for a build in the zone. */
    default void buildJob(String name) {}

    /** A line that a build step has printed. */
    default void buildOutput(String line) {
        progress("    " + line);
    }

    /** The replicas of the application that is rolling out, whenever its status changes. */
    default void replicas(List<ReplicaStatus> replicas) {}
}
