// SPDX-License-Identifier: Apache-2.0
/** A deduplicating work queue with backoff, and its workers. */
@NullMarked
package net.statemesh.zone.queue;

import org.jspecify.annotations.NullMarked;
