// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.files;

import java.util.Map;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.files.FileSystemStatus;

/** The next write that a file system needs. */
public sealed interface FileSystemStep {
    /** Creates the keys Secret with a random passphrase. */
    record GeneratePassphrase() implements FileSystemStep {}

    /** Creates the Bucket of the zone. */
    record CreateBucket() implements FileSystemStep {}

    /** Creates or updates the mount Secret. */
    record WriteMountSecret(Map<String, String> entries) implements FileSystemStep {
        @Override
        public String toString() {
            return "WriteMountSecret" + entries.keySet();
        }
    }

    /** Creates or updates the Application. */
    record Apply(ApplicationSpec spec) implements FileSystemStep {}

    /** Writes the status if it has changed. */
    record Report(FileSystemStatus status) implements FileSystemStep {}
}
