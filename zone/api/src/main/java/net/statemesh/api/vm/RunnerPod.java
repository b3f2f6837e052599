// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.vm;

/** The paths, the port and the exit codes of a virtual machine's container. */
public final class RunnerPod {
    public static final String CONTAINER = "vm";
    public static final String BUSYBOX = "/bin/busybox";
    public static final String SOCAT = "/usr/bin/socat";

    /** Holds a {@link RunnerConfig}. */
    public static final String CONFIG = "/etc/vm/config.json";

    public static final String USER_DATA = "/etc/vm/user-data";

    /** Has a file for each disk with its size in bytes. The files change while the guest runs. */
    public static final String SIZES = "/etc/vm/sizes";

    /** Has a volume mount for each disk. */
    public static final String DISKS = "/disks";

    /** Survives a restart of the container, but not of the pod. */
    public static final String SCRATCH = "/scratch";

    /** The image file, between its download and its import. */
    public static final String IMAGE = SCRATCH + "/image";

    /** A Unix socket that sends the scrollback and then connects to the serial port. */
    public static final String CONSOLE = SCRATCH + "/console";

    /** A Unix socket that sends the scrollback and closes. */
    public static final String SCROLLBACK = SCRATCH + "/scrollback";

    /** Accepts connections once the guest executes, or once the import of {@link RunnerConfig#importOnly} is complete. */
    public static final int READY_PORT = 65_022;

    /** How long the guest has to react to its power button. */
    public static final int SHUTDOWN_SECONDS = 120;

    /** The exit code after the guest has powered itself off. */
    public static final int EXIT_POWERED_OFF = 64;

    /** The exit code for an invalid image or invalid user data. The termination message has the cause. */
    public static final int EXIT_REJECTED = 65;

    private RunnerPod() {}
}
