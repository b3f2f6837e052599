// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.files;

import java.util.List;
import java.util.stream.Stream;

/** The paths, port and exit codes of the pod that runs a file system's metadata service. */
public final class ServicePod {
    public static final String CONTAINER = "service";
    public static final int PORT = 7420;
    public static final String VOLUME = "/data";
    public static final String ACCESS = "/etc/statemesh/access.json";

    /**
     * The exit code if the service cannot use the passphrase or the bucket's contents. The termination message has the
     * cause.
     */
    public static final int EXIT_REJECTED = 78;

    /** The exit code for a bucket that is unreachable or refuses the key. The termination message has the cause. */
    public static final int EXIT_BUCKET_UNUSABLE = 69;

    private ServicePod() {}

    /** Returns the command line that runs the service's main class with these arguments, inside its image. */
    public static List<String> command(List<String> arguments) {
        return Stream.concat(
                        Stream.of(
                                "/opt/java/bin/java",
                                "-XX:+UseSerialGC",
                                "-XX:+ExitOnOutOfMemoryError",
                                "-XX:-UsePerfData",
                                "-Xms16m",
                                "-Xmx256m",
                                // Only sustained load reaches the optimizing compiler; the start does not (ADR 127).
                                "-XX:Tier4InvocationThreshold=50000",
                                "-XX:Tier4MinInvocationThreshold=6000",
                                "-XX:Tier4CompileThreshold=150000",
                                "-XX:Tier4BackEdgeThreshold=400000",
                                "--enable-native-access=ALL-UNNAMED",
                                "-cp",
                                "/opt/statemesh/lib/*",
                                "net.statemesh.mounts.ServiceMain"),
                        arguments.stream())
                .toList();
    }
}
