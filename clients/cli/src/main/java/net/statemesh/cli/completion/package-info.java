// SPDX-License-Identifier: Apache-2.0
/** Shell completion for commands, options and the names of objects. Start with {@code Candidates}. */
@NullMarked
package net.statemesh.cli.completion;

import org.jspecify.annotations.NullMarked;
