// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.vm;

import java.util.Map;
import net.statemesh.api.application.Absent;

/**
 * The keys that {@code vms enable} adds to the zone settings.
 *
 * @param runnerImage the image with QEMU and the runner; empty if virtual machines are not enabled
 * @param allowEmulation the default of {@link VmSpec#allowEmulation}
 */
public record VmSettings(String runnerImage, boolean allowEmulation) {
    public static final String RUNNER_IMAGE = "vmRunnerImage";
    public static final String ALLOW_EMULATION = "vmEmulation";

    public static VmSettings from(Map<String, String> data) {
        return new VmSettings(data.getOrDefault(RUNNER_IMAGE, ""), "true".equals(data.get(ALLOW_EMULATION)));
    }

    public boolean allowsEmulationOf(VmSpec spec) {
        return Absent.or(spec.allowEmulation(), allowEmulation);
    }
}
