// SPDX-License-Identifier: Apache-2.0
/** Keeps, restores and erases deleted stores. The controller of each kind hands a store over through {@link net.statemesh.zone.deleted.Retention}. */
@NullMarked
package net.statemesh.zone.deleted;

import org.jspecify.annotations.NullMarked;
