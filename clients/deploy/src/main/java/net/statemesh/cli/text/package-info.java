// SPDX-License-Identifier: Apache-2.0
/** Suggestions for mistyped words. */
@NullMarked
package net.statemesh.cli.text;

import org.jspecify.annotations.NullMarked;
