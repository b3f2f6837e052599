// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mesh.linux;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import net.statemesh.mesh.path.Link;
import net.statemesh.mesh.path.MtuSearch;
import net.statemesh.mesh.path.Topology;

/**
 * The mesh's network interfaces. They use the kernel's WireGuard, or wireguard-go where the kernel has none.
 *
 * @param implementation {@code kernel} or {@code wireguard-go}
 * @param mtuCeiling the largest inner packet that some other interface of this machine can carry
 */
public record Interfaces(String implementation, int mtuCeiling) {
    private static final int OVERHEAD_BYTES = 60;
    private static final Path SETTINGS = Path.of("/proc/sys/net/ipv4/conf");

    /** Creates or repairs the interfaces of a topology, and removes the mesh's other ones. */
    public static Interfaces ensure(Topology topology) throws IOException {
        Map<String, JsonNode> existing = list();
        List<String> commands = deletions(existing, topology.links().size());
        boolean kernel = true;
        for (Link link : topology.links()) {
            String device = link.device();
            JsonNode found = existing.get(device);
            kernel &= found == null
                    ? create(device)
                    : found.at("/linkinfo/info_kind").asText().equals("wireguard");
            // Replies may take another path. Loose source validation allows that only on an interface with an address.
            set(device, "rp_filter", 2);
            set(device, "forwarding", 1);
            set(device, "send_redirects", 0);
            set(device, "accept_redirects", 0);
            if (found == null
                    || !found.findValuesAsText("local")
                            .contains(topology.config().address().toString())) {
                if (found != null) {
                    Tool.run("ip -4 address flush dev " + device);
                }
                commands.add("address add " + topology.config().address() + " dev " + device);
            }
            commands.add("link set " + device + " mtu " + MtuSearch.MAX + " up");
        }
        if (topology.isRelay()) {
            // A relayed packet leaves through the interface on which it arrived. The kernel's WireGuard sets this too.
            set("all", "send_redirects", 0);
        }
        Tool.ipBatch(commands);
        int largest = existing.entrySet().stream()
                .filter(entry -> !entry.getKey().equals("lo") && !entry.getKey().startsWith(Link.PREFIX))
                .mapToInt(entry -> entry.getValue().path("mtu").asInt())
                .max()
                .orElse(Integer.MAX_VALUE);
        return new Interfaces(kernel ? "kernel" : "wireguard-go", largest - OVERHEAD_BYTES);
    }

    /** A wireguard-go process exits when its interface is deleted. */
    public static void remove() throws IOException {
        Tool.ipBatch(deletions(list(), 0));
    }

    private static List<String> deletions(Map<String, JsonNode> existing, int firstSlot) {
        return IntStream.range(firstSlot, Link.SLOTS)
                .mapToObj(slot -> Link.device(slot))
                .filter(existing::containsKey)
                .map(device -> "link delete " + device)
                .collect(Collectors.toCollection(ArrayList::new));
    }

    /** Returns whether the kernel implements the new interface. */
    public static boolean create(String device) throws IOException {
        try {
            Tool.run("ip link add " + device + " type wireguard");
            return true;
        } catch (IOException noModule) {
            try {
                // A session of its own keeps signals for this process away from it.
                // Like the kernel's WireGuard, it must not wait behind busy processes.
                // It gets half of the CPUs, because on a small machine its threads mostly wake each other.
                int threads = Math.max(1, Runtime.getRuntime().availableProcessors() / 2);
                Tool.run("setsid --wait nice -n -15 env GOMAXPROCS=" + threads + " wireguard-go " + device);
                return false;
            } catch (IOException e) {
                throw new IOException(
                        "neither the kernel (" + noModule.getMessage() + ") nor wireguard-go (" + e.getMessage()
                                + ") can create " + device,
                        e);
            }
        }
    }

    private static Map<String, JsonNode> list() throws IOException {
        Map<String, JsonNode> devices = new HashMap<>();
        Tool.json("ip -json -details address show")
                .forEach(device -> devices.put(device.path("ifname").asText(), device));
        return devices;
    }

    private static void set(String device, String setting, int value) throws IOException {
        Files.writeString(SETTINGS.resolve(device).resolve(setting), value + "\n");
    }
}
