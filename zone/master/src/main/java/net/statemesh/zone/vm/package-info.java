// SPDX-License-Identifier: Apache-2.0
/** The controller for virtual machines. */
@NullMarked
package net.statemesh.zone.vm;

import org.jspecify.annotations.NullMarked;
