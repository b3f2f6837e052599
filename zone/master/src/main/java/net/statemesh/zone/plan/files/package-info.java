// SPDX-License-Identifier: Apache-2.0
/**
 * Translates a FileSystem into a Secret for its mounts and an Application for its metadata service. Start with
 * {@link net.statemesh.zone.plan.files.FileSystemPlanner}.
 */
@NullMarked
package net.statemesh.zone.plan.files;

import org.jspecify.annotations.NullMarked;
