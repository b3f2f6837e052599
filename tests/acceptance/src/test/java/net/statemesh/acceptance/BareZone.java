// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import java.io.IOException;

/** The commands that set up and use a zone on {@link BareMachines}. Machine 1 is its first control machine. */
record BareZone(BareMachines machines) {
    private static final String REQUIRED =
            "statemesh zone create --name z --domain example.test --address 192.0.2.1 --dns-port 53"
                    + BareMachines.BINARIES;
    /** Also works with releases that lack the option. */
    static final String CREATE_WITH_DEFAULTS =
            REQUIRED + " $(statemesh zone create --help | grep -o -e --no-backups | uniq)";
    /** The machines have Debian's container runtime. */
    static final String CREATE = REQUIRED + " --no-backups --allow-vulnerable-runtimes";

    static final String NODE_JOIN =
            "statemesh node join /srv/$HOSTNAME.invitation --operator-key /srv/$HOSTNAME.key" + BareMachines.BINARIES;

    /** Boots a node, and writes the invitation and the funded key that {@link #NODE_JOIN} uses. */
    void invite(int node) throws IOException {
        machines.powerOn(node, "node-" + node, "node-" + node);
        machines.run(1, "statemesh zone invite /srv/node-%1$d.invitation --name node-%1$d".formatted(node));
        machines.run(
                1,
                "statemesh chain send $(statemesh chain keys new /srv/node-%d.key --unencrypted) 100".formatted(node));
    }

    /** Deploys a page that shows the application's name, and waits until the machine's router serves it. */
    void deploy(int control, String cli, String name, String options) {
        machines.run(
                control,
                "mkdir -p /srv/%1$s; echo %1$s >/srv/%1$s/index.html; %2$s deploy %1$s --path /srv/%1$s --no-wait%3$s"
                        .formatted(name, cli, options));
        machines.eventually(
                control,
                "kubectl get applications -A --field-selector metadata.name=%1$s -o jsonpath={.items[0].status.urls[0]} >/srv/%1$s.url; %2$s"
                        .formatted(name, request(control, name)));
    }

    static String request(int router, String name) {
        return "curl -fsS -m 20 --cacert /var/lib/statemesh/zone/ca.crt --connect-to ::192.0.2.%1$d: $(</srv/%2$s.url) | grep -x %2$s"
                .formatted(router, name);
    }
}
