// SPDX-License-Identifier: Apache-2.0
/** What a zone's administrator gives an operator, so that a machine can join. */
@NullMarked
package net.statemesh.launcher.invitation;

import org.jspecify.annotations.NullMarked;
