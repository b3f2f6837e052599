// SPDX-License-Identifier: Apache-2.0
/** The list of the CLI's commands. No other package depends on it. */
@NullMarked
package net.statemesh.cli.catalog;

import org.jspecify.annotations.NullMarked;
