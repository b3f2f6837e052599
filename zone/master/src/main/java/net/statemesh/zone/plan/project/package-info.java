// SPDX-License-Identifier: Apache-2.0
/** Pure computation of a project's objects and status. */
@NullMarked
package net.statemesh.zone.plan.project;

import org.jspecify.annotations.NullMarked;
