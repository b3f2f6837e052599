// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.compose;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Refuses storage that several services share. A volume is attached to one application, so the others would not see its data. */
final class SharedVolumes {
    private static final String ADVICE =
            "give each service its own, put shared files into their images, or let one serve them to the other";

    private record DataFolder(String service, Value mount, Path folder) {}

    private final ComposeProject project;
    private final List<DataFolder> dataFolders = new ArrayList<>();

    SharedVolumes(ComposeProject project) {
        this.project = project;
    }

    /** @param folders the service's bind mounts that became volumes */
    void addDataFolders(String service, Map<Value, Path> folders) {
        folders.forEach((mount, folder) -> dataFolders.add(new DataFolder(service, mount, folder)));
    }

    void check(List<String> services) {
        Map<String, String> users = new HashMap<>();
        for (String service : services) {
            for (Value mount : project.get("services", service, "volumes").items()) {
                String type = mount.get("source").isGiven() ? mount.get("type").text() : "";
                Optional<String> user = switch (type) {
                    case "volume" ->
                        Optional.of(users.computeIfAbsent(mount.get("source").text(), _ -> service));
                    case "bind" -> ownerOfFolder(service, mount);
                    default -> Optional.empty();
                };
                user.filter(other -> !other.equals(service))
                        .ifPresent(other -> project.findings()
                                .stop(mount, "'" + other + "' has this volume, and services cannot share one", ADVICE));
            }
        }
    }

    /** Another service whose data folder contains this mount's source. Of two that mount the same folder, the first is its owner. */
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
