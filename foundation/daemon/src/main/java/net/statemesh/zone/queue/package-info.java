// SPDX-License-Identifier: Apache-2.0
/** The work queue of all controllers. The master adds its workers to this package. */
@NullMarked
package net.statemesh.zone.queue;

import org.jspecify.annotations.NullMarked;
