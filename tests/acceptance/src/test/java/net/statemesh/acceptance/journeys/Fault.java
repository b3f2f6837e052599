// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import java.util.List;
import java.util.Locale;

/** What happens to the zone after the journeys have left their data. Every journey is verified after each fault. */
enum Fault {
    /** The busiest node loses power, and stays off until the next fault. */
    NODE_LOSS {
        @Override
        void inject(Setup setup) {
            setup.powerOff(setup.nodesByLoad().getLast());
        }
    },

    /** Everything that decides or records is killed at once. Routers and nodes keep running. */
    CONTROL_PLANE_LOSS {
        @Override
        void inject(Setup setup) {
            setup.kill(List.of(
                    "master",
                    "volume-controller",
                    "region",
                    "validator-1",
                    "etcd",
                    "kube-apiserver",
                    "kube-controller-manager",
                    "dev-bridge",
                    "zone-master",
                    "zone-storage",
                    "enrollment",
                    "chain",
                    "billing",
                    "postgres"));
        }
    },

    /** Every process of a zone on the embedded engine is killed, including its supervisor, and the administrator runs {@code up}. */
    CRASH {
        @Override
        void inject(Setup setup) {
            setup.zone().killAll();
            setup.up();
        }
    },

    /** The administrator runs {@code down} and {@code up}. */
    RESTART {
        @Override
        void inject(Setup setup) {
            setup.admin().ok("down", "--grace=1");
            setup.up();
        }
    };

    abstract void inject(Setup setup);

    /** Returns the name that {@code ./build journeys} accepts. */
    String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
