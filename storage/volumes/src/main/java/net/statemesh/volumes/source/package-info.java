// SPDX-License-Identifier: Apache-2.0
/** Content that no longer changes, from which backups are made and new volumes are filled. */
@NullMarked
package net.statemesh.volumes.source;

import org.jspecify.annotations.NullMarked;
