// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.leader;

import io.fabric8.kubernetes.client.KubernetesClientException;

/** Thrown instead of sending a write when another master may be leading. */
public final class NotLeadingException extends KubernetesClientException {
    private static final long serialVersionUID = 1;

    NotLeadingException() {
        super("not sent: this master does not lead now");
    }
}
