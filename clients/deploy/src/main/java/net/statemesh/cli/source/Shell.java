// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.source;

/** Text for /bin/sh. */
public final class Shell {
    private Shell() {}

    /** One word that means {@code text}, whatever is in it. */
    public static String quoted(String text) {
        return text.matches("[\\w./:=@-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}
