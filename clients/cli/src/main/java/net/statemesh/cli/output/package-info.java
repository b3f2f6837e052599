// SPDX-License-Identifier: Apache-2.0
/** Renders results, progress and errors as tables, text, JSON or YAML. Start with {@code Console}. */
@NullMarked
package net.statemesh.cli.output;

import org.jspecify.annotations.NullMarked;
