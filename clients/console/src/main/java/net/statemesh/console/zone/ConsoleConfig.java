// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.zone;

import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import net.statemesh.cli.client.Kubeconfig;

/**
 * What differs between the kinds of zone.
 *
 * @param tls for the connections from the router; empty in a pod, which the router reaches as it reaches applications
 * @param identity the console's own credentials, which may change
 * @param publicApi the API server's URL for users' kubeconfigs; empty if they should use the console's proxy
 * @param history the URL of the metrics history
 * @param ownChain the JSON-RPC URL of a chain that the zone's settings need not name
 * @param folder the zone folder, if the console runs on the zone's machine
 */
public record ConsoleConfig(
        InetSocketAddress listen,
        Supplier<Optional<SSLContext>> tls,
        Supplier<Kubeconfig> identity,
        Optional<URI> publicApi,
        Optional<URI> history,
        Optional<String> ownChain,
        Optional<Path> folder) {}
