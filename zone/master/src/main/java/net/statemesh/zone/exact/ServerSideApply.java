// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.exact;

import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;

/** Patch options for a forced server-side apply. */
public final class ServerSideApply {
    private ServerSideApply() {}

    public static PatchContext as(String fieldManager) {
        return new PatchContext.Builder()
                .withPatchType(PatchType.SERVER_SIDE_APPLY)
                .withFieldManager(fieldManager)
                .withForce(true)
                .build();
    }
}
