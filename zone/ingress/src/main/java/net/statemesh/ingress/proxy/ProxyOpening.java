// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.proxy;

import io.netty.buffer.ByteBuf;
import java.net.ProtocolException;
import java.util.function.Consumer;
import net.statemesh.ingress.opening.ProxyHeader;

/**
 * Reads the PROXY header from a trusted load balancer. A connection without one is closed, because an optional header
 * could be forged.
 */
final class ProxyOpening extends Opening {
    private final ProxyHeader own;
    private final Consumer<ProxyHeader> known;

    ProxyOpening(RouterLoop loop, ProxyHeader own, Consumer<ProxyHeader> known) {
        super(loop);
        this.own = own;
        this.known = known;
    }

    @Override
    void read(ByteBuf in) throws ProtocolException {
        ProxyHeader said = ProxyHeader.read(in, own);
        if (said != null) {
            known.accept(said);
            handOver();
        }
    }
}
