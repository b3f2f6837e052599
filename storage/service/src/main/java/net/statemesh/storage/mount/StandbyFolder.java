// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.mount;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What the target pod of a live migration sees until it asks for its volume: a tmpfs with two empty files and no
 * capacity for more. The pod asks by writing to one of them. The volume is then mounted on top, and propagates into the
 * running container.
 */
record StandbyFolder(NodeMachine machine, Path target) {
    /** The key of the volume context under which a kubelet names the pod. */
    static final String POD_NAME = "csi.storage.k8s.io/pod.name";

    private static final Pattern MIGRATION_TARGET = Pattern.compile(".*-incoming-\\d+");

    enum Request {
        /** Mounts the volume once no other node uses it. */
        MOUNT("mount"),
        /** Fences the node that uses the volume, and mounts it. */
        TAKE_OVER("take-over");

        private final String fileName;

        Request(String fileName) {
            this.fileName = fileName;
        }
    }

    static boolean isFor(String podName) {
        return MIGRATION_TARGET.matcher(podName).matches();
    }

    void create() throws IOException, InterruptedException {
        machine.unmount(target);
        machine.run(
                "mount",
                "-t",
                "tmpfs",
                "-o",
                "size=8k,nr_inodes=3,mode=755,nodev,nosuid,noexec",
                "standby",
                Files.createDirectories(target));
        machine.run("mount", "--make-shared", target);
        for (Request request : Request.values()) {
            Files.setPosixFilePermissions(
                    Files.createFile(target.resolve(request.fileName)), PosixFilePermissions.fromString("rw-rw-rw-"));
        }
    }

    /** The pod controls these files, so they are never opened and no link is followed. */
    Optional<Request> request() throws IOException {
        for (Request request : Request.values()) {
            try {
                if (Files.readAttributes(
                                        target.resolve(request.fileName),
                                        BasicFileAttributes.class,
                                        LinkOption.NOFOLLOW_LINKS)
                                .size()
                        > 0) {
                    return Optional.of(request);
                }
            } catch (NoSuchFileException _) {
                // The pod has withdrawn this request.
            }
        }
        return Optional.empty();
    }

    /** A takeover is attempted once. A later attempt would fence a guest that has resumed on its old node. */
    void dismiss(Request request) throws IOException {
        if (request == Request.TAKE_OVER) {
            Files.deleteIfExists(target.resolve(request.fileName));
        }
    }

    /**
     * Mounts the volume on top. A bind mount gets its flags in a second step, which does not propagate into the
     * container. They are therefore set on a draft, and the mount at the target inherits them.
     */
    void cover(Path staged, BindOptions options) throws IOException, InterruptedException {
        if (options.flags().isEmpty()) {
            machine.run("mount", "-o", "bind", staged, target);
            return;
        }
        removeDraft();
        machine.run("mount", "-o", options.argument(), staged, Files.createDirectory(draft()));
        machine.run("mount", "-o", "bind", draft(), target);
        removeDraft();
    }

    void removeDraft() throws IOException, InterruptedException {
        machine.unmount(draft());
        Files.deleteIfExists(draft());
    }

    private Path draft() {
        return target.resolveSibling(target.getFileName() + ".draft");
    }
}
