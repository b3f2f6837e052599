// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.prometheus;

import java.util.List;
import java.util.stream.Stream;

/** Delays a server until the machine has its address. After a boot, the mesh address appears only when the mesh service runs. */
public final class AddressWait {
    private static final int MAX_SECONDS = 600;

    private static final String SCRIPT = "for second in $(seq " + MAX_SECONDS
            + "); do ip -o address show to \"$0\" | grep -q . && break; sleep 1; done; exec \"$@\"";

    private AddressWait() {}

    /** Returns a command that waits, and then becomes {@code command}. After the limit, the server reports the missing address itself. */
    public static List<String> before(List<String> command, String address) {
        return Stream.concat(Stream.of("sh", "-c", SCRIPT, address), command.stream())
                .toList();
    }
}
