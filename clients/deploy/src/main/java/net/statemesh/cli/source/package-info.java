// SPDX-License-Identifier: Apache-2.0
/**
 * Detects the type of a project and plans its build. Start at {@link net.statemesh.cli.source.Recognition}. The package
 * is pure: it reads only through {@code SourceFiles}, and runs nothing.
 */
@NullMarked
package net.statemesh.cli.source;

import org.jspecify.annotations.NullMarked;
