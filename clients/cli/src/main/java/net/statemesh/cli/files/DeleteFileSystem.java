// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.files;

import java.time.Duration;
import java.util.Optional;
import net.statemesh.cli.Confirmation;
import net.statemesh.cli.Session;
import net.statemesh.cli.WaitOptions;
import net.statemesh.cli.operation.Operation;
import net.statemesh.cli.operation.deletion.FileSystemDeletion;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.store.FileSystemView;
import net.statemesh.cli.store.ProjectFileSystems;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code files delete}. */
final class DeleteFileSystem extends FilesVerb {
    @Parameters(index = "0", paramLabel = "NAME", description = "Name of the file system.")
    private String name = "";

    @Option(
            names = "--purge",
            description =
                    "Erase the stored passphrase, the metadata, and the data in the zone's bucket now, instead of after 7 days. Your own bucket is not changed.")
    private boolean purge;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            defaultValue = "5m",
            converter = WaitOptions.Converter.class,
            description = "How long to wait for the metadata service to stop (default: ${DEFAULT-VALUE}).")
    private Duration timeout = Duration.ofMinutes(5);

    @Mixin
    private final Confirmation confirmation = new Confirmation();

    DeleteFileSystem(Session session) {
        super(session);
    }

    @Override
    int run(ProjectFileSystems fileSystems, Console console) {
        Operation<Optional<FileSystemView>> deletion = new FileSystemDeletion(fileSystems).plan(name, purge, timeout);
        if (!confirmation.given(session, deletion.plan())) {
            return 1;
        }
        deletion.run(console).ifPresent(deleted -> print(name, deleted.document(), _ -> {}));
        return 0;
    }
}
