// SPDX-License-Identifier: Apache-2.0
/**
 * The master of a zone: its controllers and its scheduler.
 *
 * <p>Start with {@code Master}, which connects to the API server and takes part in leader election, and
 * {@code Controllers}, which lists what the leader runs. Decisions are pure functions in the packages {@code plan} and
 * {@code scheduler}. Most other packages are thin controllers that read from {@code cache}, call a planner, and write
 * its result. To follow a deploy, read {@code application.ApplicationController} and then
 * {@code binding.SchedulingController}.
 */
@NullMarked
package net.statemesh.zone;

import org.jspecify.annotations.NullMarked;
