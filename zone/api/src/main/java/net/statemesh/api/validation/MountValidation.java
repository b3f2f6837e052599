// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.validation;

import io.fabric8.kubernetes.api.model.Quantity;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import net.statemesh.api.Quantities;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.Mounts;
import net.statemesh.api.volume.VolumeNames;

/** Validates the mounts of one application. It remembers their paths, so an instance is used once. */
final class MountValidation {
    private final Violations violations;
    private final Map<String, String> taken = new LinkedHashMap<>();
    private final Set<String> closed = new HashSet<>();

    MountValidation(Violations violations) {
        this.violations = violations;
    }

    void check(String application, ApplicationSpec spec) {

        Violations.Unique claims = violations
        .new Unique(
                "a volume that is not mounted at another path; give each path a volume of its own, or mount one at a folder above both");
        each("volumes", spec.volumes(), (field, volume) -> {
            claims.check(field + ".name", volume.claim(application), volume.name());
            path(field, volume.path(), false);
            Optional.ofNullable(volume.size()).ifPresent(size -> size(field, size));
        });
        Violations.Unique fileSystems = violations
        .new Unique("a file system that is not mounted at another path; mount it once, at a folder above both");
        each("shared", spec.shared(), (field, shared) -> {
            violations.require(
                    FileSystemValidation.isName(shared.name()),
                    field + ".name",
                    shared.name(),
                    FileSystemValidation.NAME);
            fileSystems.check(field + ".name", shared.name());
            path(field, shared.path(), false);
        });
        violations.require(
                spec.shared().size() <= Mounts.MAX_SHARED,
                "spec.shared",
                spec.shared().size() + " file systems",
                "at most " + Mounts.MAX_SHARED);
        each("scratch", spec.scratch(), (field, scratch) -> {
            path(field, scratch.path(), false);
            size(field, scratch.size());
        });
        each("secrets", spec.secrets(), (field, secret) -> path(field, secret.path(), true));
        files(spec.files());
    }

    private void files(List<Mounts.File> files) {
        Violations.Unique livePaths = violations.new Unique("a path that no other file has");
        Set<String> liveFolders = new HashSet<>();
        List<Integer> sizes = new ArrayList<>();
        each("files", files, (field, file) -> {
            violations.require(
                    (file.content() == null) != (file.base64() == null),
                    field,
                    file.path(),
                    "a file with either content or base64");
            try {
                sizes.add(file.bytes().length);
            } catch (IllegalArgumentException e) {
                violations.add(field + ".base64", e.getMessage(), "Base64");
            }
            if (!file.live() || !isPlain(file.path())) {
                path(field, file.path(), true);
                return;
            }
            livePaths.check(field + ".path", file.path());
            if (liveFolders.add(file.folder())) {
                path(field, file.folder(), true);
            }
        });
        int bytes = sizes.stream().mapToInt(Integer::intValue).sum();
        violations.require(
                bytes <= Mounts.MAX_FILES_BYTES,
                "spec.files",
                bytes + " bytes",
                "at most " + Mounts.MAX_FILES_BYTES + " together; put larger files in the image or on a volume");
    }

    /** Checks a mount path for conflicts. If {@code isClosed} is set, nothing may be mounted below it. */
    private void path(String field, String path, boolean isClosed) {
        violations.require(
                isPlain(path),
                field + ".path",
                path,
                "an absolute path below /, without ':', '.', '..' or a trailing '/'");
        taken.forEach((other, owner) -> violations.require(
                !(other.equals(path)
                        || (closed.contains(other) && path.startsWith(other + "/"))
                        || (isClosed && other.startsWith(path + "/"))),
                field + ".path",
                path,
                "a path that is free; " + owner + " has " + other));
        taken.put(path, field);
        if (isClosed) {
            closed.add(path);
        }
    }

    private static boolean isPlain(String path) {
        return path.startsWith("/")
                && Stream.of(path.substring(1).split("/", -1))
                        .allMatch(name -> name.matches("(?!\\.$|\\.\\.)[^:\\p{Cntrl}]+"));
    }

    private void size(String field, Quantity size) {
        long bytes = Quantities.bytes(size);
        violations.require(
                bytes >= 1 << 20 && bytes <= VolumeNames.MAX_BYTES,
                field + ".size",
                size,
                "1Mi to 4Ti, with its unit: 500Mi, 10Gi");
    }

    private static <T> void each(String list, List<T> items, BiConsumer<String, T> rule) {
        for (int i = 0; i < items.size(); i++) {
            rule.accept("spec." + list + "[" + i + "]", items.get(i));
        }
    }
}
