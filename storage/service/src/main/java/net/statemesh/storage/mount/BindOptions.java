// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.mount;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The options of the bind mount that publishes a volume to one pod. Device files and set-user-ID bits never take effect
 * on a volume.
 *
 * @param flags the requested flags that the kernel lists for the mount
 */
record BindOptions(Set<String> flags) {
    private static final String READ_ONLY = "ro";
    private static final List<String> PER_MOUNT = List.of(READ_ONLY, "noatime", "nodiratime", "noexec");

    /** These are in effect on every volume unless a flag above overrides them. */
    private static final List<String> DEFAULTS = List.of("rw", "relatime", "nodev", "nosuid", "discard", "nouuid");

    /** Throws IllegalArgumentException for a flag that would be ignored or would weaken the mount. */
    static BindOptions of(List<String> mountFlags, boolean isReadOnly) {
        Set<String> flags = new TreeSet<>(isReadOnly ? List.of(READ_ONLY) : List.of());
        for (String flag : mountFlags) {
            if (PER_MOUNT.contains(flag)) {
                flags.add(flag);
            } else if (!DEFAULTS.contains(flag)) {
                // CSI treats mount flags as sensitive, so a value is not repeated
                throw new IllegalArgumentException("mount_flags: '" + flag.split("=", 2)[0]
                        + "' is not supported; the supported flags are " + String.join(", ", PER_MOUNT) + ", "
                        + String.join(", ", DEFAULTS));
            }
        }
        return new BindOptions(flags);
    }

    /** The value for {@code mount -o}. Any flag resets those that the bind mount would inherit. */
    String argument() {
        return flags.isEmpty() ? "bind" : "bind," + String.join(",", flags) + ",nodev,nosuid";
    }

    /** Whether a mount with the options {@code actual} is the one that these ask for. */
    boolean matches(List<String> actual) {
        return PER_MOUNT.stream().allMatch(flag -> flags.contains(flag) == actual.contains(flag));
    }
}
