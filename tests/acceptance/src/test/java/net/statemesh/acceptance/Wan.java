// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The network between the machines of a zone: 40 ms of delay and 1% loss in each direction, with node-2 and node-3 behind separate NATs. */
public final class Wan implements AutoCloseable {
    private static final List<String> MACHINES = List.of("control-1", "node-1", "node-2", "node-3");
    private static final List<String> ROUTERS = List.of("public", "public", "nat", "symmetric-nat");
    private static final Path SCRIPT = Path.of(Shell.statemesh()).resolveSibling("tests/acceptance/wan-link");

    private final Zone zone;
    private final Map<String, Companion> links = new HashMap<>();
    private int connections;

    public Wan(Zone zone) {
        this.zone = zone;
    }

    /** The X of the machines' addresses 10.X.0.0/24. */
    static String network(Zone zone) {
        return Shell.json(contentOf(zone.folder().resolve("zone.json").toFile()))
                .path("network")
                .asText();
    }

    void connectAll() {
        MACHINES.forEach(this::connect);
    }

    /** Does nothing if the machine has its router. A power loss removes it. */
    void connect(String machine) {
        int number = MACHINES.indexOf(machine);
        connect(machine, number, ROUTERS.get(number));
    }

    /** Puts a machine of {@code dev node add}, which has printed its address, behind a NAT. */
    public void connectBehindNat(String machine, String address) {
        connect(machine, Integer.parseInt(address.substring(address.lastIndexOf('.') + 1)) - 10, "nat");
    }

    private void connect(String machine, int number, String router) {
        if (Files.exists(Path.of("/sys/class/net/sm" + network(zone) + "-" + number, "tun_flags"))) {
            return;
        }
        // A link whose interface is gone would keep a CPU busy.
        Optional.ofNullable(links.remove(machine)).ifPresent(Companion::close);
        Path log = zone.home().resolve("link-" + connections++ + ".log");
        links.put(
                machine,
                Companion.script(
                        log,
                        "exec unshare --net \"$@\"",
                        SCRIPT.toString(),
                        network(zone),
                        Integer.toString(number),
                        router));
        ZoneSubject.await().untilAsserted(() -> assertThat(log).content().contains("connected"));
    }

    @Override
    public void close() {
        links.values().forEach(Companion::close);
    }
}
