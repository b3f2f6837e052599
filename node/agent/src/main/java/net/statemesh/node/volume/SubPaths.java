// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.volume;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.machine.Parts;
import net.statemesh.node.NodeErrors;
import net.statemesh.node.process.SystemCommand;
import net.statemesh.node.state.PrivateFiles;

/**
 * Mounts subPaths of writable volumes safely. A container could plant a symbolic link for the runtime to follow
 * (CVE-2017-1002101), even after a check (CVE-2021-25741). The subPath is therefore opened as a descriptor, and
 * bind-mounted from that to a place that only the agent writes.
 *
 * @param folder one pod's mount points, outside any folder that is deleted recursively
 */
record SubPaths(Path folder) {
    /** Opens the subPath one component at a time. Missing folders are created with the mode of the volume's root. */
    static HeldPath reach(Path volume, String subPath, Parts held) throws IOException {
        HeldPath reached = held.keep(new HeldPath(volume));
        Path relative = Path.of(subPath).normalize();
        if (relative.isAbsolute() || relative.startsWith("..")) {
            throw new IOException("it leads out of its volume");
        }
        for (Path name : relative.toString().isEmpty() ? List.<Path>of() : relative) {
            Path next = reached.path().resolve(name);
            boolean isNew = next.toFile().mkdir();
            reached = held.keep(new HeldPath(next));
            if (isNew && Files.isDirectory(reached.path())) {
                Files.setAttribute(reached.path(), "unix:mode", Files.getAttribute(volume, "unix:mode"));
            }
        }
        return reached;
    }

    /**
     * Returns the mount point, replacing any earlier mount with this name. Throws if the subPath leaves the volume or
     * contains a symbolic link.
     */
    Path mount(String name, Path volume, String subPath) {
        try (Parts held = new Parts()) {
            Path source = reach(volume, subPath, held).path();
            Path point = PrivateFiles.directory(folder).toRealPath().resolve(name);
            remove(point);
            Path made = Files.isDirectory(source) ? Files.createDirectory(point) : Files.createFile(point);
            SystemCommand.run(
                    NodeErrors.STATE,
                    List.of("mount", "--no-canonicalize", "--bind", source.toString(), made.toString()));
            return made;
        } catch (IOException e) {
            throw new StateMeshException(
                    NodeErrors.POD_REFUSED,
                    "subPath '" + subPath + "' cannot be mounted: " + e.getMessage(),
                    List.of(),
                    List.of(),
                    e);
        }
    }

    void unmountAll() {
        if (Files.isDirectory(folder)) {
            try (Stream<Path> points = Files.list(folder.toRealPath())) {
                for (Path point : points.toList()) {
                    remove(point);
                }
                Files.delete(folder);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private static void remove(Path point) throws IOException {
        if (Mount.isOn(point)) {
            SystemCommand.run(NodeErrors.STATE, List.of("umount", "--no-canonicalize", point.toString()));
        }
        Files.deleteIfExists(point);
    }
}
