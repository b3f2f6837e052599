// SPDX-License-Identifier: Apache-2.0
package net.statemesh.vdf;

/** Thrown for a checkpoint that is corrupt or belongs to another statement. */
public final class CheckpointException extends IllegalArgumentException {
    CheckpointException(String message) {
        super(message);
    }
}
