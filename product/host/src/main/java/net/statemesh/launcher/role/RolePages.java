// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.role;

import io.micrometer.core.instrument.binder.MeterBinder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import net.statemesh.daemon.Metrics;
import net.statemesh.daemon.StatusPages;
import net.statemesh.daemon.StatusPages.Page;
import net.statemesh.machine.Parts;
import org.jspecify.annotations.Nullable;

/** Serves the status endpoints of a component, which always include its metrics. */
public final class RolePages {
    private RolePages() {}

    /** Starts the server, unless the address is null. */
    public static Parts serve(
            @Nullable InetSocketAddress address, Map<String, Supplier<Page>> pages, MeterBinder... meters)
            throws IOException {
        Parts parts = new Parts();
        if (address != null) {
            Map<String, Supplier<Page>> all = new HashMap<>(pages);
            all.put(Metrics.PATH, parts.keep(new Metrics(meters))::page);
            parts.keep(StatusPages.start(address, all));
        }
        return parts;
    }

    public static InetSocketAddress onLoopback(int port) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }
}
