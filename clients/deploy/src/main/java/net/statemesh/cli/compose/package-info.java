// SPDX-License-Identifier: Apache-2.0
/**
 * Compose files (compose-spec.io) as Applications. Pure: {@link net.statemesh.cli.compose.ComposeProject} reads files and variables as
 * Compose does, and {@link net.statemesh.cli.compose.Translation} says what they become in a zone and what cannot be kept.
 */
@NullMarked
package net.statemesh.cli.compose;

import org.jspecify.annotations.NullMarked;
