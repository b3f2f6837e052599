// SPDX-License-Identifier: Apache-2.0
/** YAML as kubectl reads and writes it (version 1.1), in whatever encoding an editor saved it. */
@NullMarked
package net.statemesh.cli.yaml;

import org.jspecify.annotations.NullMarked;
