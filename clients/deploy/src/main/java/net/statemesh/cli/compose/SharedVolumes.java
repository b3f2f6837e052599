// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.compose;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.statemesh.api.Hostnames;
import net.statemesh.api.files.FileSystemNames;

/**
 * Decides which named volumes become file systems, and refuses any other storage that several services share. Call
 * {@link #check} after the data folders of all services have been added.
 */
final class SharedVolumes {
    private static final String ADVICE =
            "mount a named volume without 'shared: false' in both, which becomes a shared file system";

    private record DataFolder(String service, Value mount, Path folder) {}

    private final ComposeProject project;
    private final List<DataFolder> dataFolders = new ArrayList<>();

    private final List<String> selected;

    /** @param selected the services that are deployed */
    SharedVolumes(ComposeProject project, List<String> selected) {
        this.selected = selected;
        this.project = project;
    }

    /** @param folders the service's bind mounts that became volumes */
    void addDataFolders(String service, Map<Value, Path> folders) {
        folders.forEach((mount, folder) -> dataFolders.add(new DataFolder(service, mount, folder)));
    }

    /**
     * Whether a named volume becomes a file system: as {@code x-statemesh.shared} says, or else if several replicas
     * mount it.
     */
    boolean isFileSystem(String volume) {
        Value stated = project.get("volumes", volume, "x-statemesh", "shared");
        return stated.isTrue() || (!stated.isFalse() && replicasWith(volume) > 1);
    }

    /**
     * Services without a profile count even if they are not deployed now, so that deploying a single service gives the
     * same result.
     */
    private long replicasWith(String volume) {
        return project.get("services").fields().entrySet().stream()
                .filter(service -> selected.contains(service.getKey())
                        || service.getValue().get("profiles").texts().isEmpty())
                .map(Map.Entry::getValue)
                .filter(service -> service.get("volumes").items().stream()
                        .anyMatch(mount -> mount.get("type").text().equals("volume")
                                && mount.get("source").text().equals(volume)))
                .mapToLong(service -> service.get("deploy", "replicas")
                                .or(service.get("scale"))
                                .textOr("1")
                                .matches("[01]")
                        ? 1
                        : 2)
                .sum();
    }

    /** Returns the name of the file system for a volume of this compose project. */
    String fileSystemOf(String volume) {
        return Hostnames.shortened(Names.label(project.name() + "-" + volume), FileSystemNames.MAX_LENGTH);
    }

    void check() {
        Map<String, String> users = new HashMap<>();
        for (String service : selected) {
            for (Value mount : project.get("services", service, "volumes").items()) {
                String source = mount.get("source").text();
                Optional<String> user =
                        switch (source.isEmpty() ? "" : mount.get("type").text()) {
                            case "volume" ->
                                Optional.of(users.computeIfAbsent(source, _ -> service))
                                        .filter(_ -> !isFileSystem(source));
                            case "bind" -> ownerOfFolder(service, mount);
                            default -> Optional.empty();
                        };
                user.filter(other -> !other.equals(service))
                        .ifPresent(other -> project.findings()
                                .stop(
                                        mount,
                                        "'" + other + "' has this volume, and only one service can mount it",
                                        ADVICE));
            }
        }
    }

    /**
     * Another service whose data folder contains this mount's source. Of two that mount the same folder, the first is
     * its owner.
     */
    private Optional<String> ownerOfFolder(String service, Value mount) {
        Path source = project.files().path(mount.get("source"));
        return dataFolders.stream()
                .takeWhile(
                        data -> !(data.service().equals(service) && data.mount().equals(mount) && isOutermost(data)))
                .filter(data -> !data.service().equals(service) && source.startsWith(data.folder()))
                .map(DataFolder::service)
                .findFirst();
    }

    private boolean isOutermost(DataFolder data) {
        return dataFolders.stream()
                .noneMatch(other ->
                        !other.folder().equals(data.folder()) && data.folder().startsWith(other.folder()));
    }
}
