// SPDX-License-Identifier: Apache-2.0
/** The commands that span zones: {@code regions}, {@code zones} and {@code peers}. */
@NullMarked
package net.statemesh.cli.regions;

import org.jspecify.annotations.NullMarked;
