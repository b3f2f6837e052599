// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.container;

import java.util.Optional;
import net.statemesh.node.cri.ImageView;
import net.statemesh.node.cri.wire.Int64Value;
import net.statemesh.node.cri.wire.LinuxContainerSecurityContext;
import org.jspecify.annotations.Nullable;

/**
 * The {@code User} of an OCI image configuration.
 *
 * @param name a name or number; empty for root
 * @param group a name or number; empty for the user's primary group
 */
public record ImageUser(String name, String group) {
    public static ImageUser of(Optional<ImageView> image) {
        String[] parts = image.map(ImageView::user).orElse("").split(":", 2);
        return new ImageUser(parts[0], parts.length == 1 ? "" : parts[1]);
    }

    /** Returns the UID, or empty if only the image's files can resolve the name. */
    Optional<Long> number() {
        return name.isEmpty()
                ? Optional.of(0L)
                : name.matches("\\d{1,10}") ? Optional.of(Long.valueOf(name)) : Optional.empty();
    }

    /** Sets the user. A non-null {@code podGroup} overrides the image's group. */
    void apply(LinuxContainerSecurityContext.Builder builder, @Nullable Long podGroup) {
        if (name.isEmpty() && group.isEmpty() && podGroup == null) {
            return;
        }
        if (podGroup == null && !group.isEmpty()) {
            // The runtime resolves both parts and omits supplementary groups, as Docker does.
            builder.setRunAsUsername((name.isEmpty() ? "0" : name) + ":" + group);
        } else if (number().isPresent()) {
            builder.setRunAsUser(Int64Value.newBuilder().setValue(number().get()));
        } else {
            builder.setRunAsUsername(name);
        }
    }

    /** Explains a runtime error that means that the image lacks its configured user or group. */
    public Optional<String> unknown(String runtimeWords) {
        boolean noUser = runtimeWords.contains("no users found") || runtimeWords.contains("etc/passwd: no such file");
        boolean noGroup = runtimeWords.contains("no groups found") || runtimeWords.contains("etc/group: no such file");
        return noUser
                ? Optional.of(sentence("user", name, "/etc/passwd"))
                : noGroup ? Optional.of(sentence("group", group, "/etc/group")) : Optional.empty();
    }

    private static String sentence(String what, String name, String file) {
        return "the image is configured to run as " + what + " '" + name + "', which its " + file
                + " does not have. Add it there, or use a numeric ID";
    }
}
