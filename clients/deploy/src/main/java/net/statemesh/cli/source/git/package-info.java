// SPDX-License-Identifier: Apache-2.0
/** Sources that come from git: by an address, or by a push. */
@NullMarked
package net.statemesh.cli.source.git;

import org.jspecify.annotations.NullMarked;
