// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.role;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.launcher.LauncherErrors;
import org.jspecify.annotations.Nullable;

/** What a role was told on its command line: {@code --name value}, each once. */
public record RoleOptions(Map<String, String> values) {
    private static final int MAX_PORT = 65_535;
    private static final Pattern ADDRESS = Pattern.compile("\\[?([^\\[\\]/@]+)]?:([1-9]\\d{0,4})");

    /** Empty when the words are anything else, or an option is missing or not known. */
    static Optional<RoleOptions> of(List<String> words, Set<String> required, Set<String> optional) {
        Map<String, String> values = new LinkedHashMap<>();
        for (int i = 0; i + 1 < words.size(); i += 2) {
            values.put(words.get(i), words.get(i + 1));
        }
        boolean known = values.keySet().stream().allMatch(name -> required.contains(name) || optional.contains(name));
        return known && words.size() == 2 * values.size() && values.keySet().containsAll(required)
                ? Optional.of(new RoleOptions(values))
                : Optional.empty();
    }

    /** Null when it was not given. */
    public @Nullable String text(String name) {
        return values.get(name);
    }

    /** Of an option that is required. */
    public String required(String name) {
        return Objects.requireNonNull(values.get(name), name);
    }

    /** Of an option that is required. */
    public Path file(String name) {
        return Path.of(required(name));
    }

    /** {@code HOST:PORT}, an IPv6 address also without brackets, as Kubernetes hands it to a pod; null when it was not given. */
    public @Nullable InetSocketAddress address(String name) {
        String text = values.get(name);
        if (text == null) {
            return null;
        }
        Matcher parts = ADDRESS.matcher(text);
        if (!parts.matches() || Integer.parseInt(parts.group(2)) > MAX_PORT) {
            throw new StateMeshException(
                    LauncherErrors.BAD_OPTION,
                    name + " '" + text + "' is not accepted.",
                    List.of("accepted: HOST:PORT, where others reach this process"),
                    List.of());
        }
        return new InetSocketAddress(parts.group(1), Integer.parseInt(parts.group(2)));
    }
}
