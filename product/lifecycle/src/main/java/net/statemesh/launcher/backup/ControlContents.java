// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import net.statemesh.launcher.control.ControlComponent;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.control.ControlPki;
import net.statemesh.launcher.control.ControlRecord;
import net.statemesh.launcher.control.UnpackedBackup;
import net.statemesh.launcher.folder.ZoneFolder;

/** Decides which files the backup of a control machine holds. No entry can replace the files of a running chain node. */
final class ControlContents {
    static final List<String> REQUIRED = Stream.concat(
                    Stream.of(ControlRecord.FILE, UnpackedBackup.SNAPSHOT, UnpackedBackup.VERSIONS),
                    ControlPki.SHARED_FILES.stream().map("pki/"::concat))
            .toList();

    private static final Pattern COMPONENT_FILE =
            Pattern.compile("((?!etcd/|chain/)[a-z-]+|" + BackupContents.RECOVERED + ")/.+");

    private ControlContents() {}

    static boolean isAllowed(String name) {
        return (REQUIRED.contains(name) || COMPONENT_FILE.matcher(name).matches()) && BackupContents.isPlain(name);
    }

    /** Adds the files of the zone folder. Certificates of components are left out, because every machine issues its own. */
    static void add(
            ControlMachine machine, List<ControlComponent> components, BackupManifest manifest, Archive.Entries entries)
            throws IOException {
        ZoneFolder folder = machine.folder();
        BackupContents contents = new BackupContents(folder, entries, ControlContents::isAllowed);
        List<Path> paths =
                new ArrayList<>(List.of(machine.sharedSecrets(), folder.root().resolve(BackupContents.RECOVERED)));
        ControlPki.SHARED_FILES.forEach(name -> paths.add(folder.pki().resolve(name)));
        components.forEach(component -> paths.addAll(component.backedUp()));
        for (Path path : paths) {
            contents.addTree(path);
        }

        if (manifest.images()) {
            contents.addImages();
        }
    }
}
