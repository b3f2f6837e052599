// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.util.stream.Stream;
import net.statemesh.join.client.NodeFolder;
import net.statemesh.join.protocol.Allocatable;
import net.statemesh.join.protocol.ZoneProfile;
import net.statemesh.launcher.containerd.ContainerdPaths;
import net.statemesh.machine.DiskReserve;
import net.statemesh.machine.Json;

/**
 * The kubelet's configuration on an enrolled machine. Pure.
 *
 * @param machine the CPU and memory of the whole machine
 * @param cgroupRoot empty for the default
 * @param diskBytes the size of the kubelet's file system
 */
record KubeletConfiguration(
        NodeFolder folder,
        NodeFolder.State state,
        Allocatable machine,
        boolean systemd,
        String cgroupRoot,
        Path resolver,
        long diskBytes) {
    private static final int MAX_PIDS_PER_POD = 4096;
    private static final int RESERVED_PIDS = 4096;
    private static final long RESERVED_CPU_MILLIS = 250;
    private static final long MIN_RESERVED_BYTES = 768L << 20;
    private static final int RESERVED_MEMORY_DIVISOR = 16;

    /** A resolv.conf takes three name servers. */
    private static final int MAX_NAME_SERVERS = 3;

    /** What is left for pods after a reserve for the operating system and the node's services. */
    static Allocatable available(Allocatable machine) {
        return new Allocatable(
                machine.cpuMillis() - RESERVED_CPU_MILLIS,
                machine.memoryBytes() - Math.max(MIN_RESERVED_BYTES, machine.memoryBytes() / RESERVED_MEMORY_DIVISOR));
    }

    /** Returns whether an earlier release wrote this configuration. A damaged file does not count. */
    static boolean predatesImageProxy(byte[] content) {
        JsonNode config = Json.treeOrMissing(content);
        return config.has("containerRuntimeEndpoint") && !config.has("imageServiceEndpoint");
    }

    /** Everything beyond the grant is reserved, so that the kubelet reports no more than the zone accepts. */
    String render() {
        Allocatable granted = state.grant().allocatable().limitedTo(available(machine));
        ObjectNode config = JsonNodeFactory.instance
                .objectNode()
                .put("apiVersion", "kubelet.config.k8s.io/v1beta1")
                .put("kind", "KubeletConfiguration")
                .put("registerNode", false)
                .put("address", state.grant().address())
                .put("tlsCertFile", folder.servingCertificate().toString())
                .put("tlsPrivateKeyFile", folder.key().toString())
                .put("enableSystemLogHandler", false)
                .put("enableProfilingHandler", false)
                .put("containerRuntimeEndpoint", "unix://" + ContainerdPaths.SOCKET)
                .put("imageServiceEndpoint", "unix://" + ContainerdPaths.IMAGES_SOCKET)
                .put("cgroupDriver", systemd ? "systemd" : "cgroupfs")
                .put("cgroupRoot", cgroupRoot)
                .put("failSwapOn", false)
                .put("failCgroupV1", false)
                .put("maxPods", Allocatable.MAX_PODS)
                .put("podPidsLimit", MAX_PIDS_PER_POD)
                .put("seccompDefault", true)
                .put("serializeImagePulls", false) // The image service limits them for each project.
                .put("makeIPTablesUtilChains", false)
                .put("nodeStatusMaxImages", 0)
                .put("volumePluginDir", Places.KUBELET.resolve("volume-plugins").toString())
                .put("resolvConf", resolver.toString())
                .put("clusterDomain", "cluster.local");
        Stream.concat(
                        Stream.of(state.grant().address()),
                        state.zone().controlMachines().stream().map(ZoneProfile.Control::meshAddress))
                .limit(MAX_NAME_SERVERS)
                .forEach(config.putArray("clusterDNS")::add);
        config.withObject("/authentication/anonymous").put("enabled", false);
        config.withObject("/authentication/x509")
                .put("clientCAFile", folder.authority().toString());
        config.putObject("authorization").put("mode", "Webhook");
        config.putObject("systemReserved")
                .put("cpu", (machine.cpuMillis() - granted.cpuMillis()) + "m")
                .put("memory", Long.toString(machine.memoryBytes() - granted.memoryBytes()))
                .put("pid", Integer.toString(RESERVED_PIDS));
        String diskReserve = Long.toString(DiskReserve.ofNode(diskBytes, !cgroupRoot.isEmpty()));
        config.putObject("evictionHard")
                .put("memory.available", "100Mi")
                .put("nodefs.available", diskReserve)
                .put("nodefs.inodesFree", DiskReserve.NODE_INODES_PERCENT + "%")
                .put("imagefs.available", diskReserve)
                .put("imagefs.inodesFree", DiskReserve.NODE_INODES_PERCENT + "%")
                .put("pid.available", "5%");
        config.putObject("evictionMinimumReclaim")
                .put("nodefs.available", "512Mi")
                .put("imagefs.available", "512Mi");
        config.put("evictionPressureTransitionPeriod", "30s")
                .put("containerLogMaxSize", "10Mi")
                .put("containerLogMaxFiles", 5)
                .put("containerLogMaxWorkers", 2)
                .put("imageMaximumGCAge", "168h");
        return config.toPrettyString() + "\n";
    }
}
