// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.source;

/** Quoting for /bin/sh. */
public final class Shell {
    private Shell() {}

    /** Quotes any text as one shell word. */
    public static String quoted(String text) {
        return text.matches("[\\w./:=@-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}
