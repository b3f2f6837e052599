// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.files;

import java.time.Instant;
import java.util.List;
import net.statemesh.cli.Session;
import net.statemesh.cli.output.Ages;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.output.Listing;
import net.statemesh.cli.output.Listing.Column;
import net.statemesh.cli.store.FileSystemView;
import net.statemesh.cli.store.ProjectFileSystems;

/** {@code files list}. */
final class ListFileSystems extends FilesVerb {
    ListFileSystems(Session session) {
        super(session);
    }

    @Override
    int run(ProjectFileSystems fileSystems, Console console) {
        Instant now = Instant.now();
        List<Column<FileSystemView>> columns = List.of(
                Column.of("NAME", FileSystemView::name),
                Column.of("PHASE", FileSystemView::phase),
                Column.of("QUOTA", FileSystemView::quota),
                Column.of("BUCKET", FileSystemView::bucket),
                Column.of("AGE", each -> Ages.ofObject(each.document(), now)));
        new Listing<>(columns, FileSystemView::name, FileSystemView::document)
                .print(
                        fileSystems.all(),
                        output.format(),
                        console,
                        "No file systems. Next: statemesh files create uploads");
        return 0;
    }
}
