// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The kubelet's cache of Secrets and ConfigMaps. The API server denies a node these objects until its authorizer has seen the pod that
 * uses them, and the kubelet waits only one second for them before it gives up an attempt to start the pod.
 */
public final class KubeletCache {
    private static final Pattern NOT_SYNCED = Pattern.compile("failed to sync (secret|configmap) cache");

    private KubeletCache() {}

    /** Returns whether a container waits only because the kubelet has not received such an object yet. The kubelet will try again. */
    public static boolean isCauseOf(@Nullable String waitingMessage) {
        return waitingMessage != null && NOT_SYNCED.matcher(waitingMessage).find();
    }
}
