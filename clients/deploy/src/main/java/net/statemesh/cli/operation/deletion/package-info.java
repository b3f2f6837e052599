// SPDX-License-Identifier: Apache-2.0
/**
 * Plans deletions, with one class for each kind. The zone decides what is in use: a plan sends the deletion as a dry
 * run, so every client gets the same refusal.
 */
@NullMarked
package net.statemesh.cli.operation.deletion;

import org.jspecify.annotations.NullMarked;
