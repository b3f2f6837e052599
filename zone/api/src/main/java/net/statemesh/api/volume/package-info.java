// SPDX-License-Identifier: Apache-2.0
/** Volumes: block storage that outlives replicas and nodes. */
@NullMarked
package net.statemesh.api.volume;

import org.jspecify.annotations.NullMarked;
