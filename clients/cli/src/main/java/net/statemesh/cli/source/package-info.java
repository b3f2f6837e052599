// SPDX-License-Identifier: Apache-2.0
/** From the files of a project to the plan of its build. Pure: it reads through {@code SourceFiles} alone, and runs nothing. */
@NullMarked
package net.statemesh.cli.source;

import org.jspecify.annotations.NullMarked;
