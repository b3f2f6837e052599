// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Isolated;

/** Builds in a zone with a control machine and an upstream kubelet. */
@Tag("kubernetes")
@Tag("machines")
@Tag("long")
@Isolated("a control plane and its nodes need both CPUs of a small machine")
class KubernetesBuildTest extends ZoneSubjects<EmbeddedZone> {
    @Override
    EmbeddedZone start() {
        return EmbeddedZone.startWith(EmbeddedZone.onKubernetes("--nodes=1", "--no-elections"));
    }

    @Nested
    class Builds extends ZoneBuilds {
        Builds() {
            super(zone());
        }
    }
}
