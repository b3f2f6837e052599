// SPDX-License-Identifier: Apache-2.0
package net.statemesh.builder.stage;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.Set;
import net.statemesh.builder.dockerfile.Mount;
import net.statemesh.builder.rootfs.Copier;
import net.statemesh.builder.rootfs.FileState;
import net.statemesh.builder.rootfs.RootFolder;

/**
 * The mounts of one RUN. The pod may not mount anything, so caches are moved into place and bind sources are copied.
 * Closing restores what they covered.
 */
final class StepMounts implements Closeable {
    private final RootFolder root;
    private final Sources sources;
    private final SavedFiles saved;
    private final Deque<Closeable> undo = new ArrayDeque<>();

    StepMounts(RootFolder root, Sources sources, SavedFiles saved) {
        this.root = root;
        this.sources = sources;
        this.saved = saved;
    }

    void add(Mount mount, ImageConfig config) throws IOException {
        if (Set.of("secret", "ssh").contains(mount.type())) {
            if (mount.option("required", "false").equals("true")) {
                throw new IOException("a build in the zone has no " + mount.type() + " to mount");
            }
            return;
        }
        String name = mount.option("target", "");
        Path target = root.resolve(config.absolute(name));
        if (name.isEmpty() || root.isPinned(target) || root.isReserved(target)) {
            throw new IOException("a build in the zone cannot mount at '" + root.nameOf(target)
                    + "': give the mount a target such as /src");
        }
        vacate(target);
        switch (mount.type()) {
            case "bind" -> bind(mount, target);
            case "tmpfs" -> Files.setAttribute(Files.createDirectory(target), "unix:mode", 01777);
            case "cache" -> cache(mount, target);
            default ->
                throw new IOException("the mount type '" + mount.type() + "' is not bind, cache, tmpfs, secret or ssh");
        }
    }

    private void vacate(Path target) throws IOException {
        makeParent(Objects.requireNonNull(target.getParent()));
        if (Files.exists(target, NOFOLLOW_LINKS)) {
            SavedFiles.Entry covered = saved.save(target);
            undo.push(() -> {
                Files.createDirectories(target.getParent());
                saved.restore(covered, target);
            });
        }
        undo.push(() -> root.delete(target));
    }

    private void makeParent(Path folder) throws IOException {
        if (!Files.exists(folder)) {
            makeParent(Objects.requireNonNull(folder.getParent()));
            Files.createDirectory(folder);
            undo.push(() -> {
                if (Files.isDirectory(folder, NOFOLLOW_LINKS)
                        && root.children(folder).isEmpty()) {
                    Files.delete(folder);
                }
            });
        }
    }

    private void bind(Mount mount, Path target) throws IOException {
        RootFolder source = sources.named(mount.option("from", ""));
        Path file = source.resolve(mount.option("source", "/"));
        if (!Files.exists(file)) {
            throw new IOException("the mount's source '" + source.nameOf(file) + "' does not exist");
        }
        // Only the build context itself can be a link. A stage is below /proc/PID/root, which has no real path here.
        new Copier(root, null, null).duplicate(source, Files.isSymbolicLink(file) ? file.toRealPath() : file, target);
    }

    private void cache(Mount mount, Path target) throws IOException {
        String id = mount.option("id", root.nameOf(target));
        if (!saved.restoreCache(id, target)) {
            FileState made = FileState.of(Files.createDirectory(target));
            FileState.set(
                    target,
                    number(mount, "uid", 10, made.uid()),
                    number(mount, "gid", 10, made.gid()),
                    number(mount, "mode", 8, 0755));
        }
        undo.push(() -> {
            if (Files.isDirectory(target, NOFOLLOW_LINKS)) {
                saved.saveCache(id, target);
            }
        });
    }

    private static int number(Mount mount, String option, int radix, int otherwise) throws IOException {
        try {
            return Integer.parseInt(mount.option(option, Integer.toString(otherwise, radix)), radix);
        } catch (NumberFormatException e) {
            throw new IOException("the mount's " + option + " is not a number", e);
        }
    }

    @Override
    public void close() throws IOException {
        while (!undo.isEmpty()) {
            undo.pop().close();
        }
    }
}
