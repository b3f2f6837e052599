// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.limit;

import io.netty.util.NetUtil;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/** Counts rejections by application, client and reason since the last {@link #take}, in bounded memory. */
public final class Refusals {
    private static final int MAX_APPLICATIONS = 1000;
    /** Per application. Further clients are aggregated. */
    private static final int MAX_CLIENTS = 8;

    /**
     * The key of a counter.
     *
     * @param client an IPv4 address, an IPv6 /64, or {@code others}
     */
    public record Refused(String project, String application, String client, String why) {
        public Refused ofOthers() {
            return new Refused(project, application, "others", why);
        }
    }

    private Map<String, Map<Refused, Long>> byApplication = new HashMap<>();

    public synchronized void count(String project, String application, InetAddress client, String why) {
        String key = project + "/" + application;
        if (byApplication.size() < MAX_APPLICATIONS || byApplication.containsKey(key)) {
            Map<Refused, Long> counts = byApplication.computeIfAbsent(key, _ -> new HashMap<>());
            Refused named = new Refused(project, application, text(client), why);
            boolean hasRoom = counts.size() < MAX_CLIENTS || counts.containsKey(named);
            counts.merge(hasRoom ? named : named.ofOthers(), 1L, Long::sum);
        }
    }

    public synchronized Map<Refused, Long> take() {
        Map<Refused, Long> all = new HashMap<>();
        byApplication.values().forEach(all::putAll);
        byApplication = new HashMap<>();
        return all;
    }

    private static String text(InetAddress client) {
        if (client instanceof Inet4Address) {
            return client.getHostAddress();
        }
        byte[] network = Arrays.copyOf(Arrays.copyOf(client.getAddress(), Long.BYTES), 2 * Long.BYTES);
        return NetUtil.bytesToIpAddress(network) + "/64";
    }
}
