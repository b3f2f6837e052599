// SPDX-License-Identifier: Apache-2.0
package net.statemesh.capacity.proof;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import net.statemesh.api.node.NodeStanding.Capacity;

/** Describes the pod of a {@link Prover}. It meets the restricted Pod Security Standard. */
public final class ProverPod {
    /** The name of the service image. */
    public static final String IMAGE = "prover";

    public static final int PORT = 7471;
    public static final long MIN_CPU_MILLIS = 50;

    private static final String SCRATCH = "scratch";
    private static final long USER = 65_532;
    private static final long MIB = 1 << 20;

    /** The JVM's memory outside the heap, and room in the page cache for its code. */
    private static final long RUNTIME_BYTES = 72 * MIB;

    private static final long BASE_HEAP_BYTES = 28 * MIB;

    /** A core has the stacks of its lanes, and later a chunk's dirty pages. */
    private static final long NATIVE_BYTES_PER_CORE = 4 * MIB;

    private static final long CHUNK_HEAP_BYTES = 5 * MIB;

    /** An evaluation stores powers for its proof. */
    private static final long HEAP_BYTES_PER_SQUARING = 36;

    private static final SecureRandom RANDOM = new SecureRandom();

    private ProverPod() {}

    public static String newToken() {
        return HexFormat.of().formatHex(newSeed());
    }

    static byte[] newSeed() {
        byte[] seed = new byte[Wire.SEED_BYTES];
        RANDOM.nextBytes(seed);
        return seed;
    }

    /** Returns the pod's memory request and limit. */
    public static long memoryBytes(Capacity asked, long coreSpeed) {
        return Math.max(asked.memoryBytes(), overheadBytes(asked, coreSpeed));
    }

    /** Returns a pod without a node. Its CPU request is its share on a busy node. It has no CPU limit, because its work is fixed. */
    public static PodSpec spec(String image, String token, Capacity asked, long coreSpeed) {
        Quantity memory = new Quantity(Long.toString(memoryBytes(asked, coreSpeed)));
        Container container = new ContainerBuilder()
                .withName(IMAGE)
                .withImage(image)
                .withCommand(command(asked, coreSpeed))
                .addNewEnv()
                .withName(Prover.TOKEN_VARIABLE)
                .withValue(token)
                .endEnv()
                .addNewPort()
                .withContainerPort(PORT)
                .endPort()
                .addNewVolumeMount()
                .withName(SCRATCH)
                .withMountPath("/tmp")
                .endVolumeMount()
                .withNewResources()
                .addToRequests("cpu", new Quantity(cpuMillis(asked) + "m"))
                .addToRequests("memory", memory)
                .addToLimits("memory", memory)
                .endResources()
                .withNewSecurityContext()
                .withAllowPrivilegeEscalation(false)
                .withReadOnlyRootFilesystem(true)
                .withNewCapabilities()
                .withDrop("ALL")
                .endCapabilities()
                .endSecurityContext()
                .build();
        return new PodSpecBuilder()
                .withContainers(container)
                .withRestartPolicy("Never")
                .withAutomountServiceAccountToken(false)
                .withEnableServiceLinks(false)
                .withTerminationGracePeriodSeconds(1L)
                .withActiveDeadlineSeconds(ChallengeCost.LONGEST.toSeconds())
                .withNewSecurityContext()
                .withRunAsNonRoot(true)
                .withRunAsUser(USER)
                .withRunAsGroup(USER)
                .withNewSeccompProfile()
                .withType("RuntimeDefault")
                .endSeccompProfile()
                .endSecurityContext()
                .addNewVolume()
                .withName(SCRATCH)
                .withNewEmptyDir()
                .endEmptyDir()
                .endVolume()
                .build();
    }

    static long cpuMillis(Capacity asked) {
        return Math.max(MIN_CPU_MILLIS, asked.cpuMillis());
    }

    /** Returns the number of threads that generate chunks. */
    static int cores(Capacity asked) {
        return Math.clamp(Math.ceilDiv(asked.cpuMillis(), 1000), 1, CpuWork.MAX_LANES);
    }

    /** Returns the memory that the prover needs for itself. It counts as proved. */
    static long overheadBytes(Capacity asked, long coreSpeed) {
        return RUNTIME_BYTES + cores(asked) * NATIVE_BYTES_PER_CORE + heapBytes(asked, coreSpeed);
    }

    private static long heapBytes(Capacity asked, long coreSpeed) {
        CpuWork work = CpuWork.of(asked.cpuMillis(), coreSpeed);
        long powers = work.lanes() * work.squarings() * HEAP_BYTES_PER_SQUARING;
        return BASE_HEAP_BYTES + Math.max(cores(asked) * CHUNK_HEAP_BYTES, Math.ceilDiv(powers, MIB) * MIB);
    }

    private static List<String> command(Capacity asked, long coreSpeed) {
        long heapMib = heapBytes(asked, coreSpeed) / MIB;
        return List.of(
                "/opt/java/bin/java",
                "--enable-native-access=ALL-UNNAMED",
                // The optimizing compiler would take CPU time from the timed work, which runs in C.
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-XX:-UsePerfData",
                "-Xmn4m",
                "-Xms" + heapMib + "m",
                "-Xmx" + heapMib + "m",
                "-XX:MaxDirectMemorySize=" + memoryBytes(asked, coreSpeed),
                "-cp",
                "/opt/statemesh/lib/*",
                Prover.class.getName());
    }
}
