// SPDX-License-Identifier: Apache-2.0
/** The application controller, which observes an application and applies the planner's decisions. */
@NullMarked
package net.statemesh.zone.application;

import org.jspecify.annotations.NullMarked;
