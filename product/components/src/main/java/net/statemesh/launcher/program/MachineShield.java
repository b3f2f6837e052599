// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.route.AddressRange;
import net.statemesh.datapath.kernel.Shield;
import net.statemesh.launcher.folder.JsonFile;
import net.statemesh.launcher.folder.NodePaths;
import net.statemesh.launcher.host.Host;
import net.statemesh.launcher.network.OuterInterface;
import net.statemesh.launcher.role.RoleOptions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The XDP filters of a control or edge machine: the defaults of its service, and the administrator's stored choices. */
public final class MachineShield {
    private static final Path FILE = NodePaths.MACHINE.settings().resolve("shield.json");
    private static final Path EPHEMERAL_PORTS = Path.of("/proc/sys/net/ipv4/ip_local_port_range");
    private static final int FORMAT = 1;
    private static final Logger LOG = LoggerFactory.getLogger(MachineShield.class);

    private final RoleOptions service;

    /** The settings of one interface. Without ports, the filter follows those of the router. */
    public record Choice(boolean enabled, List<Integer> ports, List<String> blocked, int packetsPerSecond) {
        public static final Choice OFF = new Choice(false, List.of(), List.of(), 0);
        static final Choice DEFAULT = new Choice(true, List.of(), List.of(), 0);

        public Shield.Settings settings(Set<Integer> defaultPorts) {
            return new Shield.Settings(
                    ports.isEmpty() ? defaultPorts : Set.copyOf(ports),
                    AddressRange.of(blocked).stream()
                            .map(range -> new Shield.Prefix(range.first(), range.bits()))
                            .toList(),
                    packetsPerSecond);
        }
    }

    record Stored(int format, Map<String, Choice> interfaces) {
        Stored {
            if (format != FORMAT) {
                throw new IllegalArgumentException(
                        "it has format " + format + ", and this version reads format " + FORMAT);
            }
            interfaces = Map.copyOf(interfaces);
        }
    }

    MachineShield(RoleOptions service) {
        this.service = service;
    }

    /** Returns empty on a machine without the service. */
    public static Optional<MachineShield> installed() throws IOException {
        return Host.services().installed().stream()
                .filter(each -> each.name().equals(ShieldProgram.NAME))
                .map(Host::roleWords)
                .findFirst()
                .flatMap(words -> ShieldProgram.ROLE.options(words.subList(1, words.size())))
                .map(MachineShield::new);
    }

    public String routerPorts() {
        return service.required("--ports");
    }

    /** Stores a choice. An enabled one is applied first, so that a failure changes nothing. */
    public void choose(String name, Choice choice) throws IOException {
        Map<String, Choice> all = stored();
        if (choice.enabled()) {
            raise(new OuterInterface(name), choice);
        }
        all.put(name, choice);
        JsonFile.write(FILE, new Stored(FORMAT, all));
    }

    /** Attaches the filters that are missing. A failure on one interface does not affect the others. */
    void attach() throws IOException {
        List<String> failures = new ArrayList<>();
        for (Map.Entry<String, Choice> each : enabled().entrySet()) {
            try {
                OuterInterface outer = new OuterInterface(each.getKey());
                if (!outer.isShielded()) {
                    raise(outer, each.getValue());
                    LOG.info("event=filter-attached interface={}", each.getKey());
                }
            } catch (StateMeshException e) {
                failures.add(e.sentence());
            }
        }
        if (!failures.isEmpty()) {
            throw new IOException(String.join(" ", failures));
        }
    }

    /** Returns the interfaces that should have a filter, but have none. */
    List<String> unfiltered() throws IOException {
        List<String> names = new ArrayList<>();
        for (String name : enabled().keySet()) {
            if (!new OuterInterface(name).isShielded()) {
                names.add(name);
            }
        }
        return names;
    }

    void detach() throws IOException {
        for (String name : enabled().keySet()) {
            try {
                new OuterInterface(name).lower();
            } catch (StateMeshException e) {
                LOG.warn("event=filter-not-detached reason=\"{}\"", e.sentence());
            }
        }
    }

    private void raise(OuterInterface outer, Choice choice) throws IOException {
        String[] ephemeral = Files.readAllLines(EPHEMERAL_PORTS).getFirst().split("\\s+", -1);
        outer.raise(
                choice.settings(ShieldPorts.expand(
                        routerPorts(), Integer.parseInt(ephemeral[0]), Integer.parseInt(ephemeral[1]))),
                service.required("--mode").equals("native"));
    }

    private Map<String, Choice> enabled() throws IOException {
        Map<String, Choice> all = stored();
        all.putIfAbsent(OuterInterface.nameOf(service.required("--address")), Choice.DEFAULT);
        all.values().removeIf(choice -> !choice.enabled());
        return all;
    }

    private static Map<String, Choice> stored() throws IOException {
        try {
            return new TreeMap<>(
                    JsonFile.read(FILE, Stored.class).map(Stored::interfaces).orElse(Map.of()));
        } catch (StateMeshException e) {
            throw new StateMeshException(
                    e.code(),
                    FILE + " is damaged.",
                    e.evidence(),
                    List.of("delete it to return to the default settings"),
                    e);
        }
    }
}
