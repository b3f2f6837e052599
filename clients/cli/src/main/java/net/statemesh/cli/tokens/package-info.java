// SPDX-License-Identifier: Apache-2.0
/** Deploy tokens: making, listing and revoking them. */
@NullMarked
package net.statemesh.cli.tokens;

import org.jspecify.annotations.NullMarked;
