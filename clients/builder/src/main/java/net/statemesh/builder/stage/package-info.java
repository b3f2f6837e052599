// SPDX-License-Identifier: Apache-2.0
/** Carries out a Dockerfile. Start with {@code ImageBuild}. */
@NullMarked
package net.statemesh.builder.stage;

import org.jspecify.annotations.NullMarked;
