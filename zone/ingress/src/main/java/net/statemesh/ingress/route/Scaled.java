// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.route;

import io.fabric8.kubernetes.client.informers.cache.Cache;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.Autoscaling;
import org.jspecify.annotations.Nullable;

/**
 * An application that scales by requests.
 *
 * @param application {@code project/name}
 * @param sleeps whether it can scale to zero, in which case requests are held
 */
public record Scaled(String application, boolean sleeps) {
    /** Returns null unless the application scales by requests. */
    static @Nullable Scaled of(@Nullable Application application) {
        ApplicationSpec spec = application == null ? null : application.getSpec();
        Autoscaling autoscaling = spec == null || spec.stopped() ? null : spec.autoscaling();
        return autoscaling == null || !autoscaling.countsRequests()
                ? null
                : new Scaled(Cache.metaNamespaceKeyFunc(application), autoscaling.sleeps());
    }
}
