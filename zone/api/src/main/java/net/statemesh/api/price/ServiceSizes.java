// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.price;

import io.fabric8.kubernetes.api.model.Quantity;
import net.statemesh.api.application.ComputeResources;

/** The sizes of the services that the master runs in a project for its stores, and that the project pays for. */
public final class ServiceSizes {
    public static final ComputeResources OBJECT_SERVER = resources("192Mi", "512Mi");

    /** The first size of the object server's volume, which then grows with the data. */
    public static final long OBJECT_VOLUME_BYTES = 1L << 30;

    public static final ComputeResources METADATA_SERVICE = resources("256Mi", "1Gi");

    private ServiceSizes() {}

    private static ComputeResources resources(String memoryRequest, String memoryLimit) {
        return new ComputeResources(
                new ComputeResources.Amounts(new Quantity("50m"), new Quantity(memoryRequest)),
                new ComputeResources.Amounts(null, new Quantity(memoryLimit)));
    }
}
