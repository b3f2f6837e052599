// SPDX-License-Identifier: Apache-2.0
/**
 * Records which stores are in use, so that the API server can refuse to delete them.
 *
 * <p>The record is an annotation of the namespace, because members could edit one on the store, and OpenTofu would
 * report it as drift. A finalizer still holds a store that gained a user while it was being deleted.
 */
@NullMarked
package net.statemesh.zone.inuse;

import org.jspecify.annotations.NullMarked;
