// SPDX-License-Identifier: Apache-2.0
/** The commands that create, list and revoke deploy tokens. */
@NullMarked
package net.statemesh.cli.tokens;

import org.jspecify.annotations.NullMarked;
