// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cluster.service;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import net.statemesh.machine.AtomicFile;
import net.statemesh.machine.Json;

/** The file {@code services.json}, which lists the services of a machine in the order of their first installation. */
public final class InstalledServices {
    private static final int FORMAT = 1;

    private final Path file;

    record Content(int format, List<Service> services) {}

    public InstalledServices(Path folder) {
        this.file = folder.resolve("services.json");
    }

    public List<Service> all() throws IOException {
        if (Files.notExists(file)) {
            return List.of();
        }
        Content content = Json.standard().readValue(file.toFile(), Content.class);
        if (content.format() != FORMAT) {
            throw new IOException(
                    file + " has format " + content.format() + ", and this version reads format " + FORMAT);
        }
        return content.services();
    }

    public boolean has(String name) throws IOException {
        return all().stream().anyMatch(service -> service.name().equals(name));
    }

    public void put(List<Service> services) throws IOException {
        Map<String, Service> byName = new LinkedHashMap<>();
        Stream.concat(all().stream(), services.stream()).forEach(service -> byName.put(service.name(), service));
        write(List.copyOf(byName.values()));
    }

    public void remove(String name) throws IOException {
        write(all().stream().filter(service -> !service.name().equals(name)).toList());
    }

    private void write(List<Service> services) throws IOException {
        AtomicFile.write(
                file,
                Json.standard().writerWithDefaultPrettyPrinter().writeValueAsBytes(new Content(FORMAT, services)),
                AtomicFile.OWNER_ONLY);
    }
}
