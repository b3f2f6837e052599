// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.http;

/** Handles HTTP requests. */
public interface RequestService {
    /** Throws if the credentials are invalid. It runs on the event loop, before the body is read. */
    void identify(ApiRequest head);

    /** Called on a thread that may block. */
    void serve(ApiRequest request, Exchange exchange);
}
