// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.component;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.launcher.pki.ZoneIdentity;
import net.statemesh.launcher.supervisor.ComponentSpec;

/** One process of a zone on this machine. */
public interface Component {
    /** Of its log, its record and its line in {@code status}. */
    String name();

    /** What it shows to others, signed by the zone's authority; when one of them is renewed, it is started anew. */
    List<ZoneIdentity> identities();

    /** Writes its configuration, and makes the folders that it needs. */
    void writeFiles() throws IOException;

    /** How the supervisor starts it. */
    ComponentSpec spec(Launch launch) throws IOException;

    /** What is missing until it does its work; empty when it is ready. */
    Optional<String> missing(ApiClient api);

    /** What is to be done once it is ready, before anybody needs it. */
    default void whenReady() {}
}
