// SPDX-License-Identifier: Apache-2.0
/** When a schedule in the form of cron is due. Pure: times are handed in. */
@NullMarked
package net.statemesh.cron;

import org.jspecify.annotations.NullMarked;
