// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.files;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.Mounts;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CliErrors;

/** {@code deploy --shared}. */
public final class SharedFlag {
    private static final Pattern FORM = Pattern.compile("([a-z0-9-]+):(/[^:]*?)/?(:ro)?");

    private SharedFlag() {}

    /**
     * Adds each {@code NAME:PATH[:ro]}, replacing the shared mounts with that name or path, unless all are present
     * already. A mount of another kind at that path stays, and fails validation later.
     */
    public static ApplicationSpec apply(List<String> values, ApplicationSpec spec) {
        List<Mounts.Shared> added = values.stream().map(SharedFlag::parse).toList();
        List<Mounts.Shared> shared = new ArrayList<>(spec.shared());
        if (!shared.containsAll(added)) {
            shared.removeIf(old -> added.stream()
                    .anyMatch(each ->
                            each.name().equals(old.name()) || each.path().equals(old.path())));
            shared.addAll(added);
        }
        return spec.toBuilder().shared(shared).build();
    }

    private static Mounts.Shared parse(String text) {
        Matcher parts = FORM.matcher(text);
        if (!parts.matches()) {
            throw new StateMeshException(
                    CliErrors.USAGE,
                    "--shared is '" + text
                            + "': the accepted value is NAME:PATH or NAME:PATH:ro with a name of a-z, 0-9 and -, as in uploads:/data.",
                    "statemesh files list");
        }
        return new Mounts.Shared(parts.group(1), parts.group(2), parts.group(3) != null);
    }
}
