// SPDX-License-Identifier: Apache-2.0
/** The object store, which keeps objects in memory and persists them in SQLite. Start at {@code ObjectStore}. */
@NullMarked
package net.statemesh.kube.embedded.store;

import org.jspecify.annotations.NullMarked;
