// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.output;

/** Prints aligned lines of a label and a value. */
public record Facts(Console console) {
    private static final int NAME_WIDTH = 13;

    public void say(String name, String what) {
        console.result(name + " ".repeat(Math.max(1, NAME_WIDTH - name.length())) + what);
    }
}
