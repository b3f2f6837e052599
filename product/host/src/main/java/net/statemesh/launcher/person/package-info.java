// SPDX-License-Identifier: Apache-2.0
/** Who types the commands: with sudo a process is root, and what it does is for somebody else. */
@NullMarked
package net.statemesh.launcher.person;

import org.jspecify.annotations.NullMarked;
