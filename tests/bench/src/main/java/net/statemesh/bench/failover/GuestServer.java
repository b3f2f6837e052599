// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.failover;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** The web server of a tiny guest that has run {@link #USER_DATA}. */
record GuestServer(Product product, String url) {
    static final String USER_DATA =
            "#!/bin/sh\ncd /var/www; truncate -s 32M large; cut -d' ' -f1 /proc/uptime >new; mv new uptime; sync\n";

    /** Waits for the server, and returns the guest's uptime when it ran its user data. */
    double bootSeconds() throws IOException {
        return curl("-m5", url + "/uptime");
    }

    /** The first download fills the guest's page cache, so that the second one measures only the network. */
    double megabitsPerSecond() throws IOException {
        String[] download = {"-m120", "-o/dev/null", "-w%{speed_download}", url + "/large"};
        curl(download);
        return curl(download) * 8 / 1e6;
    }

    private double curl(String... arguments) throws IOException {
        List<String> command = new ArrayList<>(
                List.of("curl", "-fs", "--noproxy", "*", "--retry", "100", "--retry-delay", "1", "--retry-all-errors"));
        command.addAll(List.of(arguments));
        return Double.parseDouble(product.run(new ProcessBuilder(command)));
    }
}
