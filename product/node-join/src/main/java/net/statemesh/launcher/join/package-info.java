// SPDX-License-Identifier: Apache-2.0
/** An operator's machine joins a zone, and leaves it: by files that the units of the Debian package read. */
@NullMarked
package net.statemesh.launcher.join;

import org.jspecify.annotations.NullMarked;
