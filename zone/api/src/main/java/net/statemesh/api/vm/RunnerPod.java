// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.vm;

import net.statemesh.api.Quantities;
import net.statemesh.api.application.ComputeResources;

/**
 * The paths, port and exit codes of the container that runs a virtual machine (the guest). A live migration moves the
 * running guest from a source pod to a target pod.
 */
public final class RunnerPod {
    public static final String CONTAINER = "vm";
    public static final String BUSYBOX = "/bin/busybox";
    public static final String SOCAT = "/usr/bin/socat";

    /** Holds a {@link RunnerConfig}. */
    public static final String CONFIG = "/etc/vm/config.json";

    public static final String USER_DATA = "/etc/vm/user-data";

    /** A directory with one file per disk, which holds its size in bytes. The files change while the guest runs. */
    public static final String SIZES = "/etc/vm/sizes";

    /** The directory below which each disk's volume is mounted. */
    public static final String DISKS = "/disks";

    /** The name of the disk file in its volume. */
    public static final String DISK_FILE = "disk.img";

    /** A temporary directory that survives a restart of the container, and is deleted with the pod. */
    public static final String SCRATCH = "/scratch";

    /** The image file, between its download and its import. */
    public static final String IMAGE = SCRATCH + "/image";

    /**
     * A Unix socket that sends the scrollback (the guest's recent serial output) and then connects to the serial port.
     */
    public static final String CONSOLE = SCRATCH + "/console";

    /** A Unix socket that sends the scrollback and closes. */
    public static final String SCROLLBACK = SCRATCH + "/scrollback";

    /** The scrollback of the guest's previous run, if it was kept. */
    public static final String PREVIOUS_SCROLLBACK = SCRATCH + "/previous-scrollback";

    /**
     * The directory with the TLS {@link #CERTIFICATE} and {@link #KEY} of a live migration from this pod. It is empty
     * until the first attempt, and the files then stay until the pod is deleted.
     */
    public static final String OUTGOING_IDENTITY = "/etc/vm/outgoing";

    /** In the target pod of a live migration, has the same files as {@link #OUTGOING_IDENTITY} in the source pod. */
    public static final String INCOMING_IDENTITY = "/etc/vm/incoming";

    public static final String CERTIFICATE = "tls.crt";
    public static final String KEY = "tls.key";

    /** The environment variable that gives the target pod of a live migration the source pod's address. */
    public static final String MIGRATE_FROM = "MIGRATE_FROM";

    /**
     * Accepts connections once the guest executes, or once the import of {@link RunnerConfig#importOnly} is complete.
     * The target of a live migration also connects here.
     */
    public static final int READY_PORT = 65_022;

    /** How long the guest has to shut down after its virtual power button is pressed. */
    public static final int SHUTDOWN_SECONDS = 120;

    /** The exit code after the guest has powered itself off. */
    public static final int EXIT_POWERED_OFF = 64;

    /** The exit code for an invalid image or invalid user data. The termination message has the cause. */
    public static final int EXIT_REJECTED = 65;

    /** The exit code of a target pod that did not receive the guest. The termination message has the cause. */
    public static final int EXIT_MIGRATION_FAILED = 66;

    /** Like {@link #EXIT_MIGRATION_FAILED}, if another attempt on the same node would fail too. */
    public static final int EXIT_NODE_UNSUITABLE = 67;

    /** The exit code of a source pod whose disks have moved to the target. */
    public static final int EXIT_MIGRATED = 68;

    /**
     * Replaces {@link #EXIT_REJECTED} if no volume contains a disk file yet. A pod that has exited with this code never
     * creates one later.
     */
    public static final int EXIT_REJECTED_EMPTY = 69;

    /**
     * Memory for QEMU, its translation cache and the runner. Page tables take a further 1/256 of the guest's memory.
     */
    private static final long OVERHEAD_BYTES = 256L << 20;

    private RunnerPod() {}

    /** Returns the requests and limits of the container that runs this guest. */
    public static ComputeResources resources(VmSpec guest) {
        long memoryBytes = Quantities.bytes(guest.memory());
        return ComputeResources.exactly(
                Quantities.ofCpuMillis(guest.cpus() * 1000L),
                Quantities.ofBytes(memoryBytes + memoryBytes / 256 + OVERHEAD_BYTES));
    }
}
