// SPDX-License-Identifier: Apache-2.0
/** Every program that zones run, each in one class. */
@NullMarked
package net.statemesh.launcher.program;

import org.jspecify.annotations.NullMarked;
