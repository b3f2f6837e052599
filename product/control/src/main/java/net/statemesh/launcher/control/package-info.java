// SPDX-License-Identifier: Apache-2.0
/**
 * Creates and operates the control machines of a zone on upstream Kubernetes. Start with {@link net.statemesh.launcher.control.ControlMachine}
 * and {@link net.statemesh.launcher.control.ControlComponent}.
 */
@NullMarked
package net.statemesh.launcher.control;

import org.jspecify.annotations.NullMarked;
