// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.person;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.ZoneContext;
import net.statemesh.launcher.folder.JsonFile;
import org.jspecify.annotations.Nullable;

/** The zone that commands below a home folder speak to when nothing else is said. */
public record CurrentZone(@JsonProperty("current") @Nullable String folder) {
    /** Its folder; empty where none is chosen, or it is gone. */
    public static Optional<Path> in(Path home) throws IOException {
        try {
            return JsonFile.read(ZoneContext.fileIn(home), CurrentZone.class)
                    .map(CurrentZone::folder)
                    .map(Path::of)
                    .filter(Files::isDirectory);
        } catch (StateMeshException e) {
            return Optional.empty(); // damaged, which commands that need it tell
        }
    }
}
