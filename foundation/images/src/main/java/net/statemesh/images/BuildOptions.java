// SPDX-License-Identifier: Apache-2.0
package net.statemesh.images;

import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import net.statemesh.api.error.StateMeshException;
import org.jspecify.annotations.Nullable;

/**
 * The options of a Dockerfile build.
 *
 * @param dockerfile relative to the folder, or absolute
 * @param target the stage to build; null for the last one
 * @param arguments the values of its {@code ARG}s
 */
public record BuildOptions(Path dockerfile, @Nullable String target, Map<String, String> arguments) {
    private static final Pattern NAME = Pattern.compile("[A-Za-z_][A-Za-z0-9_.-]*");

    public static final BuildOptions USUAL = new BuildOptions(Path.of("Dockerfile"), null, Map.of());

    public BuildOptions {
        arguments.forEach((name, value) -> {
            if (!NAME.matcher(name).matches() || value.indexOf(0) >= 0) {
                throw new StateMeshException(
                        ImageErrors.INVALID,
                        "Build argument '" + name + "' must have a name of letters, digits, '_', '.' and '-' that"
                                + " begins with a letter or '_', and a value without NUL.",
                        "write it as NAME=VALUE");
            }
        });
        arguments = Collections.unmodifiableMap(new TreeMap<>(arguments));
    }

    @Override
    public String toString() {
        return "BuildOptions[" + dockerfile + ", " + target + ", " + arguments.keySet() + "]";
    }
}
