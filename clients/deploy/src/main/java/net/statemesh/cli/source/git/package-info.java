// SPDX-License-Identifier: Apache-2.0
/** Sources from git, fetched by URL or pushed to a local remote. */
@NullMarked
package net.statemesh.cli.source.git;

import org.jspecify.annotations.NullMarked;
