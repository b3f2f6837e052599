// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.compose;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import net.statemesh.api.application.Mounts;

/** A bind mount as copies of its files: nodes are other machines. That keeps configuration, and would lose data, so data is refused. */
record BindMount(ProjectFiles project, Value mount) {
    private static final int MAX_DEPTH = 16;
    private static final Set<String> CLOCK = Set.of("/etc/localtime", "/etc/timezone");

    /** Where programs find configuration and pages, and keep no data. */
    private static final Pattern ONLY_READ = Pattern.compile(
            "(/usr/local)?/etc/(?!letsencrypt|pihole|gitlab).*|/docker-entrypoint[^/]*(/.*)?|/usr/share/nginx/html(/.*)?");

    /** By their paths in the container; none where the mount is left out or refused. */
    Map<String, Path> files() {
        Value source = mount.get("source");
        Path path = project.path(source);
        String target = mount.get("target").text();
        Map<String, Path> files = new LinkedHashMap<>();
        if (CLOCK.contains(source.text())) {
            project.findings().note(mount, "it is left out: containers have UTC", "set the variable TZ");
        } else if (!source.isGiven()) {
            project.findings().refuse(source, "a 'source': a file or folder");
        } else if (source.text().matches("(?s)[/~].*") && !path.startsWith(project.root())) {
            refuse(
                    "'" + path + "' is of this machine, and nodes show nothing of theirs",
                    "use a named volume, or a file of the project");
        } else if (!(project.tree().at(path) instanceof FileTree.Folder) && project.exists(path)) {
            files.put(target, path);
            noteCopy();
        } else if (!mount.get("read_only").isTrue()
                && !ONLY_READ.matcher(target).matches()) {
            refuse(
                    "what the service writes to '" + project.name(path) + "' would be lost",
                    "for data use a named volume; for files that are only read add :ro; sources belong into the image");
        } else if (!project.exists(path)) {
            refuse("'" + project.name(path) + "' is not there", "make it, or leave the mount out");
        } else if (!collect(path, target, 0, files)) {
            files.clear();
        } else if (files.isEmpty()) {
            project.findings().note(mount, "it is left out: '" + project.name(path) + "' has no files", "");
        } else {
            noteCopy();
        }
        return files;
    }

    private boolean collect(Path path, String target, int depth, Map<String, Path> files) {
        if (files.size() >= Mounts.MAX_OF_A_KIND || depth > MAX_DEPTH) {
            refuse(
                    "it has more than " + Mounts.MAX_OF_A_KIND + " files",
                    "COPY them into an image, and name that in 'build'");
            return false;
        }
        if (!(project.tree().at(path) instanceof FileTree.Folder folder)) {
            files.put(target, path);
            return true;
        }
        for (String name : folder.names()) {
            if (folder.links().contains(name)) {
                refuse("'" + project.name(path.resolve(name)) + "' is a symbolic link", "put the file in its place");
                return false;
            }
            if (!collect(path.resolve(name), target + "/" + name, depth + 1, files)) {
                return false;
            }
        }
        return true;
    }

    private void noteCopy() {
        if (!mount.get("read_only").isTrue()) {
            project.findings()
                    .note(mount, "it is a copy that cannot be written, and changes with the next deploy", "add :ro");
        }
    }

    private void refuse(String why, String next) {
        project.findings().stop(mount, why, next);
    }
}
