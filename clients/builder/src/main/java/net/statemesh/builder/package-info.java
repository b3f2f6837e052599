// SPDX-License-Identifier: Apache-2.0
/** The program in the pod that builds an image in the zone (ADR 112). Start with {@code BuilderMain}. */
@NullMarked
package net.statemesh.builder;

import org.jspecify.annotations.NullMarked;
