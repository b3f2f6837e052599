// SPDX-License-Identifier: Apache-2.0
/**
 * Parses cron schedules and computes when they are next due, including across daylight saving changes. It reads no
 * clock: callers pass the time.
 *
 * <p>Start with {@link net.statemesh.cron.Cron}.
 */
@NullMarked
package net.statemesh.cron;

import org.jspecify.annotations.NullMarked;
