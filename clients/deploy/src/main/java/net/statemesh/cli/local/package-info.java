// SPDX-License-Identifier: Apache-2.0
/**
 * The parts of a deploy that use this machine's disk, environment and programs. The CLI and the builder pod use them; a
 * server must not. Start with {@code ClientBuilder} and {@code LocalFiles}.
 */
@NullMarked
package net.statemesh.cli.local;

import org.jspecify.annotations.NullMarked;
