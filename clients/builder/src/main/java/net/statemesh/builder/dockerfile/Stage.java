// SPDX-License-Identifier: Apache-2.0
package net.statemesh.builder.dockerfile;

import java.util.List;

/**
 * A FROM instruction and those that follow it.
 *
 * @param name in lower case; empty if it has none
 * @param base an image, {@code scratch}, or the name of an earlier stage
 */
public record Stage(int index, String name, String base, Instruction from, List<Instruction> steps) {}
