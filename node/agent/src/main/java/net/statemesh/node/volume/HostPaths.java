// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.volume;

import io.fabric8.kubernetes.api.model.HostPathVolumeSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.node.NodeErrors;

/** Prepares hostPath volumes. Any path is accepted, because admission allows them only in the system namespace. */
final class HostPaths {

    private static final int KIND_BITS = 0170000;
    private static final Map<String, Integer> KINDS = Map.of(
            "Directory", 0040000, "File", 0100000, "Socket", 0140000, "CharDevice", 0020000, "BlockDevice", 0060000);
    private static final String OR_CREATE = "OrCreate";

    private HostPaths() {}

    /**
     * Creates a missing path if the type is empty or ends in {@code OrCreate}. Throws if it is still missing or has a
     * different type.
     */
    static Path reach(HostPathVolumeSource source) {
        Path path = Path.of(source.getPath());
        String type = Objects.requireNonNullElse(source.getType(), "");
        try {
            if (Files.notExists(path) && type.equals("File" + OR_CREATE)) {
                Files.createFile(path);
            } else if (Files.notExists(path) && (type.isEmpty() || type.endsWith(OR_CREATE))) {
                Files.createDirectories(path);
            }
            int kind = (int) Files.getAttribute(path, "unix:mode") & KIND_BITS;
            if (!type.isEmpty() && kind != KINDS.getOrDefault(type.replace(OR_CREATE, ""), 0)) {
                throw new IOException("it has a different file type");
            }
            return path;
        } catch (IOException e) {
            throw new StateMeshException(
                    NodeErrors.REFERENCE_MISSING,
                    "hostPath " + path + " of type '" + type + "' is not on this node: " + e,
                    List.of(),
                    List.of(),
                    e);
        }
    }
}
