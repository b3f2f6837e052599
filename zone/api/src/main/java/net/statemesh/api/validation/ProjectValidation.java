// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.validation;

import io.fabric8.kubernetes.api.model.Quantity;
import java.util.List;
import net.statemesh.api.Quantities;
import net.statemesh.api.project.DiskQuota;
import net.statemesh.api.project.ProjectSpec;
import net.statemesh.api.volume.VolumeNames;

/**
 * Validates the project constraints that the schema cannot express. Only the CLI calls it, so a project written with
 * kubectl is not checked.
 */
public final class ProjectValidation {
    /** The bandwidth range that nodes accept. */
    private static final long LEAST_BITS_PER_SECOND = 1_000;

    private static final long MOST_BITS_PER_SECOND = 1_000_000_000_000_000L;

    private static final long MIN_DISK_BYTES = 1 << 20;

    private ProjectValidation() {}

    /** Returns all violations, or an empty list if the project is valid. */
    public static List<Violation> check(ProjectSpec spec) {
        Violations violations = new Violations();
        if (spec.quota() != null) {
            new ResourceValidation(violations)
                    .quota("spec.quota.memory", spec.quota().memory());
            Quantity storage = spec.quota().storage();
            violations.require(
                    storage == null
                            || isWithin(storage, 0, 0)
                            || isWithin(storage, VolumeNames.MIN_BYTES, Long.MAX_VALUE),
                    "spec.quota.storage",
                    storage,
                    "0, or a size of at least 320Mi, such as 100Gi");
            for (DiskQuota disk : List.of(DiskQuota.IMAGES, DiskQuota.EPHEMERAL_STORAGE, DiskQuota.API_OBJECTS)) {
                Quantity size = disk.of(spec.quota());
                boolean allowsZero = disk == DiskQuota.IMAGES;
                violations.require(
                        size == null
                                || (allowsZero && isWithin(size, 0, 0))
                                || isWithin(size, MIN_DISK_BYTES, Long.MAX_VALUE),
                        "spec.quota." + disk.field(),
                        size,
                        (allowsZero ? "0, or " : "") + "a size of at least 1Mi, such as 10Gi");
            }
            Quantity bandwidth = spec.quota().bandwidth();
            violations.require(
                    bandwidth == null || isWithin(bandwidth, LEAST_BITS_PER_SECOND, MOST_BITS_PER_SECOND),
                    "spec.quota.bandwidth",
                    bandwidth,
                    "bits per second from 1k to 1P, as in 100M");
        }
        return violations.list();
    }

    private static boolean isWithin(Quantity quantity, long least, long most) {
        try {
            long amount = Quantities.count(quantity);
            return amount >= least && amount <= most;
        } catch (IllegalArgumentException | ArithmeticException _) {
            return false;
        }
    }
}
