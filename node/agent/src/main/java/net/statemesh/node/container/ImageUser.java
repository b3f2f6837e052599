// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.container;

import java.util.Optional;
import net.statemesh.node.cri.ImageView;
import net.statemesh.node.cri.wire.Int64Value;
import net.statemesh.node.cri.wire.LinuxContainerSecurityContext;
import org.jspecify.annotations.Nullable;

/**
 * Whom an image names to run as (OCI image configuration, {@code User}).
 *
 * @param name name or number; empty for root
 * @param group name or number; empty for the user's own
 */
public record ImageUser(String name, String group) {
    public static ImageUser of(Optional<ImageView> image) {
        String[] parts = image.map(ImageView::user).orElse("").split(":", 2);
        return new ImageUser(parts[0], parts.length == 1 ? "" : parts[1]);
    }

    /** Empty when only the image's own files say which number a name has. */
    Optional<Long> number() {
        return name.isEmpty()
                ? Optional.of(0L)
                : name.matches("\\d{1,10}") ? Optional.of(Long.valueOf(name)) : Optional.empty();
    }

    /** {@code podGroup} takes the place of the image's group. */
    void apply(LinuxContainerSecurityContext.Builder builder, @Nullable Long podGroup) {
        if (name.isEmpty() && group.isEmpty() && podGroup == null) {
            return;
        }
        if (podGroup == null && !group.isEmpty()) {
            // the runtime looks up both parts, and leaves the user's other groups out, as Docker does
            builder.setRunAsUsername((name.isEmpty() ? "0" : name) + ":" + group);
        } else if (number().isPresent()) {
            builder.setRunAsUser(Int64Value.newBuilder().setValue(number().get()));
        } else {
            builder.setRunAsUsername(name);
        }
    }

    /** What the runtime means when it cannot make a container because the image does not know its own user. */
    public Optional<String> unknown(String runtimeWords) {
        boolean noUser = runtimeWords.contains("no users found") || runtimeWords.contains("etc/passwd: no such file");
        boolean noGroup = runtimeWords.contains("no groups found") || runtimeWords.contains("etc/group: no such file");
        return noUser
                ? Optional.of(sentence("user", name, "/etc/passwd"))
                : noGroup ? Optional.of(sentence("group", group, "/etc/group")) : Optional.empty();
    }

    private static String sentence(String what, String name, String file) {
        return "the image is to run as " + what + " '" + name + "', which its " + file
                + " does not have. Add it there, or name a number";
    }
}
