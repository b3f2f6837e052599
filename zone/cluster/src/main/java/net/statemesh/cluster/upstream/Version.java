// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cluster.upstream;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cluster.ClusterErrors;
import net.statemesh.cluster.Executable;
import net.statemesh.machine.SystemProgram;

/** The release of an upstream program. */
public record Version(int major, int minor, int patch) implements Comparable<Version> {
    private static final Pattern NUMBER = Pattern.compile("(\\d{1,4})\\.(\\d{1,4})\\.(\\d{1,4})");
    private static final Comparator<Version> ORDER = Comparator.comparingInt(Version::major)
            .thenComparingInt(Version::minor)
            .thenComparingInt(Version::patch);

    /** Returns the first version in a text such as {@code Kubernetes v1.34.3}. */
    public static Optional<Version> in(String text) {
        return NUMBER.matcher(text)
                .results()
                .findFirst()
                .map(number -> new Version(
                        Integer.parseInt(number.group(1)),
                        Integer.parseInt(number.group(2)),
                        Integer.parseInt(number.group(3))));
    }

    static Version of(Path program) {
        String output;
        try {
            SystemProgram.Result result = Executable.system(List.of(program.toString(), "--version"));
            Optional<Version> version = in(result.output());
            if (result.succeeded() && version.isPresent()) {
                return version.get();
            }
            output = result.output() + result.errors();
        } catch (IOException e) {
            output = String.valueOf(e.getMessage());
        }
        throw new StateMeshException(
                ClusterErrors.BINARY_UNAVAILABLE,
                program + " does not run on this machine.",
                output.lines().limit(3).toList(),
                List.of("use executables for linux/amd64, and check that the file system is not mounted with noexec"));
    }

    Version withoutPatch() {
        return new Version(major, minor, 0);
    }

    @Override
    public int compareTo(Version other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return major + "." + minor + "." + patch;
    }
}
