// SPDX-License-Identifier: Apache-2.0
/** The messages between a client and the pod that builds for it. Start with {@code Frame}. */
@NullMarked
package net.statemesh.cli.build.protocol;

import org.jspecify.annotations.NullMarked;
