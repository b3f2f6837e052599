// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.copy;

/** The response to the {@link Call} with this id. */
public record Reply(long id, Answer answer) {}
