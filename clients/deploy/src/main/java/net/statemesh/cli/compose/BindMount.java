// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.compose;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Decides what a bind mount becomes. Nodes are other machines, so nothing can be mounted from the user's own:
 * configuration is copied, a data folder becomes a volume, and time zone files are ignored. Other host paths and other
 * writable folders are refused. Refusals are findings, not exceptions. {@link ServiceMounts} checks the target and
 * applies the decision.
 */
record BindMount(ProjectFiles project, Value mount) {
    private static final int MAX_DEPTH = 16;
    private static final int MAX_FILES = 10_000;
    private static final Set<String> CLOCK = Set.of("/etc/localtime", "/etc/timezone");

    /** Container paths from which programs read configuration and pages, and where they keep no data. */
    private static final Pattern ONLY_READ = Pattern.compile(
            "(/usr/local)?/etc/(?!letsencrypt|pihole|gitlab).*|/docker-entrypoint[^/]*(/.*)?|/usr/share/nginx/html(/.*)?");

    /** Host paths that belong to the operating system. A service that mounts one wants the host itself. */
    private static final Pattern SYSTEM = Pattern.compile(
            "/|/(home|root|var|var/lib)|/(bin|boot|dev|etc|lib\\w*|proc|run|sbin|sys|usr|var/(run|log|lib/(docker|containerd|kubelet)))(/.*)?|.*\\.sock");

    private static final Pattern DATA = Pattern.compile(
            "(?i)(.*[-_./])?(\\w*data|db|databases?|storage|state|uploads?|media|cache|logs?|backups?|volumes?|letsencrypt)([-_./].*)?|/var/lib/.*");
    private static final Pattern FILE_NAME =
            Pattern.compile(".+\\.(?!d$)[A-Za-z]\\w{0,7}|[A-Z]\\w*file|\\.env|\\.htpasswd");

    sealed interface Use {}

    /** The mount is ignored or refused, and a finding says so. */
    record Nothing() implements Use {}

    /** An empty, ephemeral folder. */
    record Empty() implements Use {}

    /** A persistent volume. */
    record Data(String name, Path source) implements Use {}

    /** Copies of local files, by their paths in the container. */
    record Copies(Path source, Map<String, Path> files) implements Use {}

    Use use() {
        Value source = mount.get("source");
        Path path = project.path(source);
        if (CLOCK.contains(source.text())) {
            project.findings().note(mount, "this mount is ignored, because containers use UTC", "set the variable TZ");
            return new Nothing();
        }
        if (!source.isGiven()) {
            project.findings().refuse(source, "a 'source': a file or folder");
            return new Nothing();
        }
        FileTree.Entry entry = project.tree().at(path);
        boolean onHost = source.text().matches("(?s)[/~].*") && !path.startsWith(project.root());
        if (holdsData(path, entry) && !(onHost && isSystem(path))) {
            return data(path, entry);
        }
        if (onHost) {
            return refuse(
                    "'" + path + "' is a path of the host, and containers have no access to their node's files",
                    "use a named volume, or a file in the project");
        }
        return switch (entry) {
            case FileTree.Missing _ -> missing(path);
            case FileTree.Folder _ -> folder(path);
            case FileTree.File _, FileTree.Large _, FileTree.Unreadable _ -> new Copies(path, Map.of(target(), path));
        };
    }

    boolean isReadOnly() {
        return mount.get("read_only").isTrue();
    }

    private String target() {
        return mount.get("target").text();
    }

    private boolean isSystem(Path path) {
        return SYSTEM.matcher(path.toString()).matches()
                || project.home().startsWith(path)
                || path.toString().startsWith(project.home() + "/.");
    }

    /**
     * A writable folder holds data if Docker would create it, or if it is named like data. The name keeps the decision
     * the same after a local {@code docker compose up} has filled the folder.
     */
    private boolean holdsData(Path path, FileTree.Entry entry) {
        if (isReadOnly()
                || project.root().startsWith(path)
                || target().matches("/docker-entrypoint.*|/usr/share/nginx/html.*")) {
            return false;
        }
        boolean namedLikeData = !ONLY_READ.matcher(target()).matches()
                && (DATA.matcher(target()).matches()
                        || DATA.matcher(String.valueOf(path.getFileName())).matches());
        return switch (entry) {
            case FileTree.Missing _ -> isCreatedAsFolder(path);
            case FileTree.Folder folder -> namedLikeData || isEmpty(folder);
            // A database's folder usually belongs to the container's user.
            case FileTree.Unreadable _ -> namedLikeData && !looksLikeFile(path);
            case FileTree.File _, FileTree.Large _ -> false;
        };
    }

    private boolean isCreatedAsFolder(Path path) {
        return !looksLikeFile(path) && !mount.get("bind", "create_host_path").isFalse();
    }

    private boolean looksLikeFile(Path path) {
        return FILE_NAME.matcher(String.valueOf(path.getFileName())).matches()
                && FILE_NAME
                        .matcher(target().substring(target().lastIndexOf('/') + 1))
                        .matches();
    }

    private static boolean isEmpty(FileTree.Folder folder) {
        return Set.of(".gitkeep", ".keep", ".gitignore", ".DS_Store").containsAll(folder.names());
    }

    private Use data(Path path, FileTree.Entry entry) {
        boolean hasFiles =
                entry instanceof FileTree.Folder folder ? !isEmpty(folder) : !(entry instanceof FileTree.Missing);
        project.findings()
                .note(
                        mount,
                        "the folder '" + project.name(path) + "' becomes a persistent volume of 10 GiB"
                                + (hasFiles ? ". It starts empty: the local files are not copied" : ""),
                        hasFiles
                                ? "copy them with statemesh apps copy, or add :ro if the service only reads them"
                                : "");
        // The name must not depend on the checkout location or the user's home folder.
        return new Data(
                Names.volume(
                        mount.get("source").text().startsWith("/")
                                ? target()
                                : mount.get("source").text()),
                path);
    }

    private Use missing(Path path) {
        if (!isCreatedAsFolder(path)) {
            return refuse("'" + project.name(path) + "' does not exist", "create it, or remove the mount");
        }
        project.findings()
                .note(mount, "'" + project.name(path) + "' does not exist, so the container gets an empty folder", "");
        return new Empty();
    }

    private Use folder(Path path) {
        if (!isReadOnly() && !ONLY_READ.matcher(target()).matches()) {
            return refuse(
                    "'" + project.name(path)
                            + "' is a writable folder with local files. It cannot be mounted live, and what the service writes there would be lost",
                    "for source code, remove the mount and COPY it into the image; for configuration, add :ro; for data, use a named volume");
        }
        Map<String, Path> files = new LinkedHashMap<>();
        if (!collect(path, target(), 0, files)) {
            return new Nothing();
        }
        if (files.isEmpty()) {
            project.findings()
                    .note(mount, "this mount is ignored, because '" + project.name(path) + "' has no files", "");
            return new Nothing();
        }
        return new Copies(path, files);
    }

    private boolean collect(Path path, String target, int depth, Map<String, Path> files) {
        if (files.size() >= MAX_FILES || depth > MAX_DEPTH) {
            refuse(
                    "the folder has more than " + MAX_FILES + " files or " + MAX_DEPTH + " levels",
                    "COPY it into an image, and use 'build'");
            return false;
        }
        if (!(project.tree().at(path) instanceof FileTree.Folder folder)) {
            files.put(target, path);
            return true;
        }
        for (String name : folder.names()) {
            if (folder.links().contains(name)) {
                refuse(
                        "'" + project.name(path.resolve(name)) + "' is a symbolic link",
                        "replace it with the file itself");
                return false;
            }
            if (!collect(path.resolve(name), target + "/" + name, depth + 1, files)) {
                return false;
            }
        }
        return true;
    }

    private Use refuse(String why, String next) {
        project.findings().stop(mount, why, next);
        return new Nothing();
    }
}
