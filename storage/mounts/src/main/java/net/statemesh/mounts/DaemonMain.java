// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mounts;

import java.net.NetworkInterface;
import java.net.SocketException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import net.statemesh.daemon.Daemon;
import net.statemesh.files.FilesMain;

/**
 * The daemon of one pod's mount. It exits when its network namespace loses the pod's address. The mount's holder
 * restarts it in the next sandbox.
 */
public final class DaemonMain {
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final int EXIT_SANDBOX_GONE = 75;

    private DaemonMain() {}

    public static void main(String[] arguments) {
        AtomicBoolean hadAddress = new AtomicBoolean();
        try (Daemon _ = Daemon.start("sandbox", Set.of(SocketException.class), () -> {
            boolean hasAddress = hasAddress();
            if (hadAddress.getAndSet(hasAddress) && !hasAddress) {
                Runtime.getRuntime().halt(EXIT_SANDBOX_GONE);
            }
            return INTERVAL;
        })) {
            System.exit(FilesMain.run(List.of(arguments)));
        }
    }

    private static boolean hasAddress() throws SocketException {
        return NetworkInterface.networkInterfaces()
                .flatMap(NetworkInterface::inetAddresses)
                .anyMatch(address -> !address.isLoopbackAddress());
    }
}
