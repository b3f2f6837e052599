// SPDX-License-Identifier: Apache-2.0
/** Builds in a pod of the project. Start with {@code ZoneBuilder}; the pod's side is the module {@code builder}. */
@NullMarked
package net.statemesh.cli.build.zone;

import org.jspecify.annotations.NullMarked;
