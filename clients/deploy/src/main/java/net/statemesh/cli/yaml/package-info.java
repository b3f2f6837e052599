// SPDX-License-Identifier: Apache-2.0
/** Reads and writes YAML 1.1 as kubectl does, and reads both UTF-8 and UTF-16. */
@NullMarked
package net.statemesh.cli.yaml;

import org.jspecify.annotations.NullMarked;
