// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.validation;

import io.fabric8.kubernetes.api.model.Quantity;
import java.util.List;
import net.statemesh.api.Quantities;
import net.statemesh.api.project.ProjectSpec;

/** Rules over a project that its schema cannot express. */
public final class ProjectValidation {
    /** What nodes take. */
    private static final long LEAST_BITS_PER_SECOND = 1_000;

    private static final long MOST_BITS_PER_SECOND = 1_000_000_000_000_000L;

    private ProjectValidation() {}

    /** Everything that is wrong; empty when the project can be accepted. */
    public static List<Violation> check(ProjectSpec spec) {
        Violations violations = new Violations();
        if (spec.quota() != null) {
            new ResourceValidation(violations)
                    .quota("spec.quota.memory", spec.quota().memory());
            Quantity bandwidth = spec.quota().bandwidth();
            violations.require(
                    bandwidth == null || isBandwidth(bandwidth),
                    "spec.quota.bandwidth",
                    bandwidth,
                    "bits a second from 1k to 1P, as in 100M");
        }
        return violations.list();
    }

    private static boolean isBandwidth(Quantity bitsPerSecond) {
        try {
            long rate = Quantities.count(bitsPerSecond);
            return rate >= LEAST_BITS_PER_SECOND && rate <= MOST_BITS_PER_SECOND;
        } catch (IllegalArgumentException | ArithmeticException _) {
            return false;
        }
    }
}
