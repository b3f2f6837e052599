// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import net.statemesh.machine.FreePorts;

/** What a public zone has around it, on loopback: a resolver (Unbound), a customer's DNS, and Let's Encrypt's authority for tests (Pebble). */
final class PlayedInternet implements AutoCloseable {
    static final String DOMAIN = "mesh.test";
    static final String ZONE = "local-1." + DOMAIN;
    static final String CUSTOMER = "shop.test";
    /** Of the account {@code zone}, which the authority demands. */
    static final String ACCOUNT_KEY = "a2V5".repeat(16);

    private final Path folder;
    private final List<Integer> ports = FreePorts.several(5);
    private final int dnsPort = ports.get(0);
    private final int resolverPort = ports.get(1);
    private final int acmePort = ports.get(2);
    private final int managementPort = ports.get(3);
    private final int deadPort = ports.get(4);
    private final List<Companion> resolvers = new ArrayList<>();
    private final List<Companion> authorities = new ArrayList<>();

    PlayedInternet(Path folder) throws IOException {
        this.folder = folder;
        String request =
                "openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=pebble -addext subjectAltName=IP:127.0.0.1";
        new Shell()
                .run("sh", "-c", request + " -keyout \"$0\" -out \"$1\"", file("acme.key"), file("acme.crt"))
                .succeeded();
        customerSets();
    }

    private String file(String name) {
        return folder.resolve(name).toString();
    }

    /** For {@code up}. The first authority never answers. */
    String[] options() {
        return new String[] {
            "--no-elections",
            "--nodes=1",
            "--domain=" + DOMAIN,
            "--addresses=127.0.0.1",
            "--dns-port=" + dnsPort,
            "--resolver=127.0.0.1:" + resolverPort,
            "--acme=https://127.0.0.1:" + deadPort + "/dir,https://127.0.0.1:" + acmePort + "/dir",
            "--acme-roots=" + file("acme.crt")
        };
    }

    /** All records of the customer's domain, as lines of a zone file. */
    void customerSets(String... records) throws IOException {
        resolvers.forEach(Companion::close);
        resolvers.clear();
        Files.writeString(
                folder.resolve("customer.zone"),
                "$TTL 0\nshop.test. SOA ns.shop.test. owner.shop.test. 1 1 1 1 0\n" + String.join("\n", records)
                        + "\n");
        Files.writeString(
                folder.resolve("unbound.conf"), """
            server:
              interface: 127.0.0.1@%d
              username: ""
              chroot: ""
              pidfile: ""
              use-syslog: no
              module-config: "iterator"
              do-not-query-localhost: no
              cache-max-ttl: 0
              cache-max-negative-ttl: 0
              infra-host-ttl: 1
              local-zone: "." static
              local-zone: "local-1.mesh.test." transparent
              local-zone: "shop.test." transparent
              local-zone: "local.mesh.test." transparent
            stub-zone:
              name: "local.mesh.test."
              stub-addr: 127.0.0.1@%d
            stub-zone:
              name: "local-1.mesh.test."
              stub-addr: 127.0.0.1@%d
            auth-zone:
              name: "shop.test."
              zonefile: "%s"
              for-downstream: no
            """.formatted(resolverPort, dnsPort, dnsPort, file("customer.zone")));
        resolvers.add(Companion.process(folder.resolve("unbound.log"), "unbound", "-d", "-c", file("unbound.conf")));
        ZoneSubject.await().until(() -> resolve(CUSTOMER, "SOA").contains("owner"));
    }

    String resolve(String name, String type) {
        return new Shell()
                .run("dig", "+short", "+time=1", "@127.0.0.1", "-p", Integer.toString(resolverPort), name, type)
                .out();
    }

    /** It refuses a quarter of all nonces. Gives the file of the root that its certificates have. */
    String startAuthority(int httpPort) throws IOException {
        Files.writeString(folder.resolve("pebble.json"), """
            {"pebble": {"listenAddress": "127.0.0.1:%d", "managementListenAddress": "127.0.0.1:%d",
                        "certificate": "%s", "privateKey": "%s", "httpPort": %d, "tlsPort": 1,
                            "externalAccountBindingRequired": true, "externalAccountMACKeys": {"zone": "%s"}}}
            """.formatted(
                        acmePort, managementPort, file("acme.crt"), file("acme.key"), httpPort, ACCOUNT_KEY));
        authorities.add(Companion.process(
                folder.resolve("pebble.log"),
                "env",
                "PEBBLE_WFE_NONCEREJECT=25",
                "PEBBLE_VA_NOSLEEP=1",
                "pebble",
                "-config",
                file("pebble.json"),
                "-dnsserver",
                "127.0.0.1:" + resolverPort));
        String root = "https://127.0.0.1:" + managementPort + "/roots/0";
        ZoneSubject.await()
                .untilAsserted(() -> new Shell()
                        .run("curl", "-fsS", "--cacert", file("acme.crt"), "-o", file("root.crt"), root)
                        .succeeded());
        return file("root.crt");
    }

    /** Holds the authority still, or lets it go on. */
    void signalAuthority(String signal) {
        authorities.forEach(authority -> authority.signal(signal));
    }

    /** How many certificates it has issued. */
    long issued() throws IOException {
        return Files.readAllLines(folder.resolve("pebble.log")).stream()
                .filter(line -> line.contains("Issued certificate"))
                .count();
    }

    @Override
    public void close() {
        Stream.concat(resolvers.stream(), authorities.stream()).forEach(Companion::close);
    }
}
