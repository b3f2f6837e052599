// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cluster.service;

import java.io.IOException;
import java.util.List;

/** The service manager of a machine. Every operation can be repeated after an interruption. */
public interface Services {
    /**
     * Installs and starts services, without waiting for readiness. The old process of a changed one exits before this
     * returns, and an unchanged one keeps running.
     */
    void start(List<Service> services) throws IOException;

    /** Terminates a service and keeps it installed. Does nothing for an unknown name. */
    void stop(String name) throws IOException;

    /** Terminates a service and uninstalls it. Does nothing for an unknown name. */
    void remove(String name) throws IOException;

    /**
     * Makes {@code name} another name of a service for the manager's own commands, until either of them is removed. It
     * may stop the service, so a {@link #start} must follow.
     */
    default void alias(String name, String service) throws IOException {}

    /** Returns the services in the order of their first installation. */
    List<Service> installed() throws IOException;

    ServiceState state(String name) throws IOException;

    /** Returns the last lines of a service's output. */
    List<String> log(String name, int lines) throws IOException;
}
