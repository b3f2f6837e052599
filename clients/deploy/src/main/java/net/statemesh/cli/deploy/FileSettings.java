// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.deploy;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Which parts of the files are deployed.
 *
 * @param only one service with those that it needs, or one object; null for all
 * @param profiles the compose profiles to include
 * @param removeOrphans delete services that are no longer in the compose file
 */
public record FileSettings(@Nullable String only, List<String> profiles, boolean removeOrphans) {
    public static final FileSettings DEFAULT = new FileSettings(null, List.of(), false);
}
