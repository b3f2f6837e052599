// SPDX-License-Identifier: Apache-2.0
/** The syntax of Dockerfiles, and the order of their stages. It has no I/O. Start with {@code Dockerfile}. */
@NullMarked
package net.statemesh.builder.dockerfile;

import org.jspecify.annotations.NullMarked;
