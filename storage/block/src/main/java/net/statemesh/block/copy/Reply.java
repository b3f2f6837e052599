// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.copy;

/** The answer to the call with this id. */
public record Reply(long id, Answer answer) {}
