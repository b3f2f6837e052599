// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.status;

import net.statemesh.cli.store.VolumeView;

/**
 * One volume, for {@code status} and {@code doctor}.
 *
 * @param copies whole ones of those wanted, as {@code 2/3}
 * @param provenAt ISO 8601 instant at which a backup was last restored and compared; empty for never
 * @param trouble what is wrong and what to do; empty when nothing is
 */
public record VolumeSummary(String project, String name, String phase, String copies, String provenAt, String trouble) {
    static VolumeSummary of(VolumeView volume) {
        return new VolumeSummary(
                volume.project(), volume.name(), volume.phase(), volume.copies(), volume.provenAt(), volume.trouble());
    }

    public String line() {
        return project + "/" + name + " · " + phase + " · " + copies + " replicas · "
                + (provenAt.isEmpty() ? "no verified backup" : "backup verified " + provenAt);
    }
}
