// SPDX-License-Identifier: Apache-2.0
/** What a source build is asked to do, and what it returns. Start with {@code SourceBuilder}. */
@NullMarked
package net.statemesh.cli.build;

import org.jspecify.annotations.NullMarked;
