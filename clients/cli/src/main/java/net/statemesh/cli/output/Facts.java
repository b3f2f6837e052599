// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.output;

/** Lines of a name and what there is to say of it. */
public record Facts(Console console) {
    private static final int NAME_WIDTH = 13;

    public void say(String name, String what) {
        console.result(name + " ".repeat(Math.max(1, NAME_WIDTH - name.length())) + what);
    }
}
