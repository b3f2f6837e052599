// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Isolated;

/** Buckets in a zone with a control machine and upstream kubelets. */
@Tag("kubernetes")
@Tag("machines")
@Tag("long")
@Isolated("a control plane and its nodes need both CPUs of a small machine")
class KubernetesBucketTest extends ZoneSubjects<EmbeddedZone> {
    @Override
    EmbeddedZone start() {
        return EmbeddedZone.startWith(EmbeddedZone.onKubernetes("--nodes=2", "--no-elections"));
    }

    @Nested
    class Life extends BucketLife {
        Life() {
            super(zone());
        }
    }
}
