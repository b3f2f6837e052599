// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import net.statemesh.load.SteadyRequests;

/**
 * A running zone of three nodes as its users see it, whoever runs its API and its pods; gone when it is closed, whatever happened to
 * it. The example of {@code statemesh up} serves in it, with two replicas.
 */
public interface Zone extends AutoCloseable {
    /** The application that is there from the beginning. */
    String EXAMPLE = "hello";

    /** The name of the user who runs a customer's commands. */
    String OWNER = "owner";

    /**
     * Said by the system property {@code statemesh.requests.second}; 50, by which a gap of 20 ms shows, unless it is given: busybox
     * starts a process for each request, and several zones share the machine.
     */
    int REQUESTS_PER_SECOND = Integer.getInteger("statemesh.requests.second", 50);

    /** With the administrator's {@code kubeconfig} and {@code ca.crt}. */
    Path folder();

    Path home();

    /** Takes the power of a node: its link is down, and whatever runs on it ends at once. Gives the moment before that. */
    Instant killNode(String name);

    /** Gives it back. */
    void startNode(String name);

    /** Ends the master that leads with SIGKILL; another one comes in its place. */
    void killLeadingMaster();

    /** What the API server would sign a token with this header and these claims with (RFC 7515, section 5.1). */
    byte[] tokenSignature(String headerAndClaims);

    /** Whether its network does what network policies say. */
    boolean enforcesPolicies();

    /** Whoever holds the Lease of the masters; empty when nobody does. */
    default String leadingMaster() {
        return admin().kubectl(
                        "get",
                        "lease",
                        "-n",
                        "statemesh-system",
                        "statemesh-master",
                        "-o",
                        "jsonpath={.spec.holderIdentity}")
                .succeeded();
    }

    default List<String> nodes() {
        String names = admin().kubectl("get", "nodes", "-o", "jsonpath={.items[*].metadata.name}")
                .succeeded();
        return List.of(names.strip().split(" ", -1));
    }

    /** Of an application in the project `default`. */
    default String url(String application) {
        return statemesh("apps", "info", application, "-o", "json")
                .json()
                .path("url")
                .asText();
    }

    /** The zone's administrator. A test names this actor for every operation that a customer may not do. */
    default Actor admin() {
        return new Actor(home(), folder());
    }

    /** The user {@value #OWNER}, who owns the project {@code default}. Commands run as this user unless a test says otherwise. */
    default Actor owner() {
        return new Actor(home(), home().resolve(OWNER));
    }

    /** Who may create Deployments and the like in a project: the owner on the embedded API server, the administrator on a cluster. */
    Actor chartInstaller();

    /** Adds the owner and logs in, as the manual says. */
    default void addOwner() {
        String script = "set -o pipefail; \"$0\" users add \"$1\" | \"$0\" login --data \"$2\"";
        admin().shell()
                .run(
                        "bash",
                        "-c",
                        script,
                        Shell.statemesh(),
                        OWNER,
                        owner().folder().toString())
                .succeeded();
        createProject("default");
    }

    /** The administrator creates a project for the owner. */
    default void createProject(String name, String... options) {
        admin().ok(Stream.concat(Stream.of("projects", "create", name, "--owner", OWNER), Stream.of(options))
                .toArray(String[]::new));
    }

    /** Lets the pods of a namespace pull the images of the project {@code default}. */
    void shareImagesWith(String namespace);

    default Shell shell() {
        return owner().shell();
    }

    default Shell.Result statemesh(String... arguments) {
        return owner().statemesh(arguments);
    }

    default Shell.Result kubectl(String... arguments) {
        return owner().kubectl(arguments);
    }

    /** What curl gets from a URL, trusting this zone's public CA. */
    default Shell.Result curl(String url, String... more) {
        return admin().curl(url, more);
    }

    /** Trusts this zone's public CA. */
    default SSLContext trust() {
        return SteadyRequests.trusting(folder().resolve("ca.crt"));
    }

    /** A steady stream of {@link #REQUESTS_PER_SECOND} that trusts this zone's public CA. */
    default SteadyRequests requests(String url) {
        return new SteadyRequests(URI.create(url), folder().resolve("ca.crt"), REQUESTS_PER_SECOND);
    }

    /** Fails if a process of the zone has crashed. */
    @Override
    void close();
}
