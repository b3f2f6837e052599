// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes.source;

import java.io.IOException;

/**
 * The bucket responded, and the object that holds an extent is missing or corrupt. Other exceptions say nothing about
 * the data.
 */
public final class LostExtentException extends IOException {
    private static final long serialVersionUID = 1;

    private final String object;

    public LostExtentException(String object) {
        super("the object " + object + " is missing or corrupt");
        this.object = object;
    }

    /** The name of the object within the backup folder. */
    public String object() {
        return object;
    }
}
