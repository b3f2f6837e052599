// SPDX-License-Identifier: Apache-2.0
/** Reads a local project folder and selects the files that a build receives. */
@NullMarked
package net.statemesh.cli.source.folder;

import org.jspecify.annotations.NullMarked;
