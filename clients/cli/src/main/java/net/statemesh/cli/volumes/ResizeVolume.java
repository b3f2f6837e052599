// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.volumes;

import net.statemesh.cli.Session;
import net.statemesh.cli.WaitOptions;
import net.statemesh.cli.operation.Operation;
import net.statemesh.cli.operation.restore.VolumeResize;
import net.statemesh.cli.operation.restore.Waiting;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.output.Sizes;
import net.statemesh.cli.store.ProjectVolumes;
import net.statemesh.cli.store.TypedSize;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code volumes resize}. */
final class ResizeVolume extends VolumeVerb {
    @Parameters(index = "0", paramLabel = "NAME", description = "Name of the volume.")
    private String name = "";

    @Parameters(index = "1", paramLabel = "SIZE", description = "New size, such as 20Gi.")
    private String size = "";

    @Mixin
    private final WaitOptions wait = new WaitOptions();

    ResizeVolume(Session session) {
        super(session);
    }

    @Override
    void run(ProjectVolumes volumes, Console console) {
        Operation<Long> resize = new VolumeResize(volumes, name, new Waiting(wait.wanted(), wait.timeout()))
                .to(TypedSize.of("SIZE", size));
        long bytes = console.perform(resize);
        if (wait.wanted()) {
            console.done("resized  " + name + " to " + Sizes.binary(bytes));
        }
        reportVolume(volumes, name);
    }
}
