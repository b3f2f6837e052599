// SPDX-License-Identifier: Apache-2.0
/** Keeps Events beyond their lifetime in History objects. */
@NullMarked
package net.statemesh.zone.history;

import org.jspecify.annotations.NullMarked;
