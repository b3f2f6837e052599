// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.event;

/** Thrown for an event or message that no honest node sends. */
public final class MalformedEventException extends Exception {
    public MalformedEventException(String message) {
        super(message);
    }
}
