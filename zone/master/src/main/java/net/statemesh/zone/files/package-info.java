// SPDX-License-Identifier: Apache-2.0
/** The controller for file systems. */
@NullMarked
package net.statemesh.zone.files;

import org.jspecify.annotations.NullMarked;
