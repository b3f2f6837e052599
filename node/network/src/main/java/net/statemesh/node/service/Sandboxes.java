// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.service;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.machine.AtomicFile;
import net.statemesh.machine.Json;
import net.statemesh.node.NodeErrors;
import net.statemesh.node.cri.SandboxLink;

/**
 * Records which interface belongs to which pod, so that the service can restart without asking the container runtime.
 */
final class Sandboxes {
    private static final int VERSION = 1;

    record Sandbox(String id, String podUid, SandboxLink link) {}

    /** The sandboxes are in the order of their creation. */
    record Stored(int version, List<Sandbox> sandboxes) {}

    private final Path file;
    private final Predicate<String> interfaceExists;
    private List<Sandbox> known;

    Sandboxes(Path file, Predicate<String> interfaceExists) {
        this.file = file;
        this.interfaceExists = interfaceExists;
        known = Files.exists(file) ? read(file) : List.of();
    }

    synchronized void add(Sandbox sandbox) {
        List<Sandbox> next = Stream.concat(live().filter(each -> !each.id().equals(sandbox.id())), Stream.of(sandbox))
                .toList();
        try {
            AtomicFile.write(file, Json.standard().writeValueAsBytes(new Stored(VERSION, next)), AtomicFile.OWNER_ONLY);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        known = next;
    }

    /** The sandboxes whose interface still exists. */
    synchronized Stream<Sandbox> live() {
        return known.stream().filter(each -> interfaceExists.test(each.link().name()));
    }

    /** The newest interface of each pod, by its UID. */
    Map<String, SandboxLink> links() {
        return live().collect(Collectors.toMap(Sandbox::podUid, Sandbox::link, (_, newer) -> newer));
    }

    private static List<Sandbox> read(Path file) {
        try {
            Stored stored = Json.standard().readValue(file.toFile(), Stored.class);
            if (stored == null || stored.version() != VERSION || stored.sandboxes() == null) {
                throw new IOException("accepted: format version " + VERSION);
            }
            return stored.sandboxes();
        } catch (IOException e) {
            throw new StateMeshException(
                    NodeErrors.STATE,
                    file + " cannot be read.",
                    List.of(String.valueOf(e.getMessage())),
                    List.of("run the version of StateMesh that wrote it, or delete it and reboot the machine"),
                    e);
        }
    }
}
