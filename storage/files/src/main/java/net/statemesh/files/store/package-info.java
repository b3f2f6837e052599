// SPDX-License-Identifier: Apache-2.0
/** What the file system keeps in the bucket: the label with the keys, the data objects and the backups. */
@NullMarked
package net.statemesh.files.store;

import org.jspecify.annotations.NullMarked;
