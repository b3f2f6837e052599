// SPDX-License-Identifier: Apache-2.0
/** The enrollment service, which runs on every control machine. */
@NullMarked
package net.statemesh.join.server;

import org.jspecify.annotations.NullMarked;
