// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.host;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.net.spi.InetAddressResolver;
import java.net.spi.InetAddressResolverProvider;
import java.util.stream.Stream;

/**
 * Turns off reverse DNS lookups, which nothing in StateMesh needs. The JDK's HTTPS server makes one before each handshake, so a client whose
 * provider's name server is slow could neither enroll nor get a registry token in time.
 *
 * <p>Java uses only the first provider on the class path, and dnsjava has one too. The packaged product and its image therefore list this
 * module's JAR file first.
 */
public final class ForwardOnlyResolver extends InetAddressResolverProvider {
    @Override
    public String name() {
        return "forward-only";
    }

    @Override
    public InetAddressResolver get(InetAddressResolverProvider.Configuration configuration) {
        return new InetAddressResolver() {
            @Override
            public Stream<InetAddress> lookupByName(String host, InetAddressResolver.LookupPolicy policy)
                    throws UnknownHostException {
                return configuration.builtinResolver().lookupByName(host, policy);
            }

            @Override
            public String lookupByAddress(byte[] address) throws UnknownHostException {
                throw new UnknownHostException("reverse lookups are turned off");
            }
        };
    }
}
