// SPDX-License-Identifier: Apache-2.0
/** A mount's access to the bucket: deadlines, read-ahead, and the caches in memory and on disk. */
@NullMarked
package net.statemesh.files.cache;

import org.jspecify.annotations.NullMarked;
