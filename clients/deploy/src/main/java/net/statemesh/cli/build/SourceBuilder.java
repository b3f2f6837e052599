// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.build;

import net.statemesh.cli.operation.DeployListener;

/**
 * Turns source code into an image in the zone's registry. Calls block, and report a failure as a
 * {@code StateMeshException}. A deploy makes one call at a time.
 */
public interface SourceBuilder {
    /** Says as much about the image as is known without building it. Changes nothing in the zone. */
    BuiltImage preview(BuildRequest request, DeployListener listener);

    BuiltImage build(BuildRequest request, DeployListener listener);

    /** A server must not connect to an address that a user chooses, such as the registry in an image's name. */
    default boolean runsOnUsersMachine() {
        return false;
    }
}
