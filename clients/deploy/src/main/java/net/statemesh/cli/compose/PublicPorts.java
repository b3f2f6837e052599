// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.compose;

/** The ports of deployed services that have a public address. They keep it while the file publishes them. */
@FunctionalInterface
public interface PublicPorts {
    PublicPorts NONE = (_, _) -> false;

    boolean contain(String application, int port);
}
