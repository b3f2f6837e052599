// SPDX-License-Identifier: Apache-2.0
/** What the file system keeps in the bucket: the label, the keys and the data objects, and the caches of those. */
@NullMarked
package net.statemesh.files.store;

import org.jspecify.annotations.NullMarked;
