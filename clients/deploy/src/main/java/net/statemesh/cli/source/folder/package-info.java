// SPDX-License-Identifier: Apache-2.0
/** A project's folder on this machine: what is read of it, and what a build gets to see. */
@NullMarked
package net.statemesh.cli.source.folder;

import org.jspecify.annotations.NullMarked;
