// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Debian's servers in the zone, and their ordinary clients outside it. */
abstract class Protocols extends ZoneSubject<EmbeddedZone> {
    /** Not every client knows that names below localhost are this machine's. */
    private static final String WITH_HOSTS = "mount --bind \"$0\" /etc/hosts && exec \"$@\"";

    private Path folder;
    private String servers;

    Protocols(EmbeddedZone zone) {
        super(zone);
    }

    @BeforeAll
    final void buildImage(@TempDir Path files) {
        folder = files;
        Path tiers = Path.of(System.getProperty("statemesh.root", "."), "tests", "acceptance", "three-tiers");
        String source = folder.resolve("image").toString();
        new Shell()
                .run(tiers.resolve("image").toString(), source, "mosquitto", "dnsmasq-base", "socat", "openssl")
                .succeeded();
        ok("apps", "deploy", "servers", "--path", source, "--replicas", "0");
        servers = zone.kubectl("get", "application", "servers", "-o", "jsonpath={.spec.containers[0].image}")
                .succeeded();
    }

    private URI deploy(String tier, int port, String protocol) {
        String number = Integer.toString(port);
        ok("apps", "deploy", tier, "--image", servers, "--port", number, "--protocol", protocol, "-e", "TIER=" + tier);
        return URI.create(zone.url(tier));
    }

    /** Words are separated by blanks; HOST, PORT and CA stand for what they say. */
    private Shell.Result client(URI url, String words, String... more) throws IOException {
        Path hosts = Files.writeString(folder.resolve("hosts"), "127.0.0.1 localhost " + url.getHost() + "\n");
        List<String> line = new ArrayList<>(List.of("unshare", "--mount", "sh", "-c", WITH_HOSTS, hosts.toString()));
        Stream.concat(Stream.of(words.split(" ", -1)), Stream.of(more))
                .map(word -> word.replace("HOST", url.getHost())
                        .replace("PORT", Integer.toString(url.getPort()))
                        .replace("CA", zone.folder().resolve("ca.crt").toString()))
                .forEach(line::add);
        return zone.shell().run(line);
    }

    private Shell.Result isEncrypted(URI url, String mode) throws IOException {
        return client(
                url,
                "psql -At -c",
                "select ssl from pg_stat_ssl where pid = pg_backend_pid()",
                "host=HOST port=PORT user=shop dbname=postgres " + mode);
    }

    @Test
    void psqlReachesADatabaseWhoseTlsTheRouterEnds() throws IOException {
        URI url = deploy("db", 5432, "tcp");

        assertThat(url.getPort()).isEqualTo(zone.httpsPort());
        assertThat(isEncrypted(url, "sslmode=verify-full sslrootcert=CA").succeeded())
                .isEqualTo("f\n");
        delete("db");
    }

    @Test
    void psqlReachesADatabaseThatHasItsOwnCertificate() throws IOException {
        URI url = deploy("tls-db", 5432, "passthrough");

        assertThat(isEncrypted(url, "sslmode=require").succeeded()).isEqualTo("t\n");
        assertThat(isEncrypted(url, "sslmode=verify-full sslrootcert=CA").err()).contains("certificate verify failed");
        delete("tls-db");
    }

    @Test
    void redisKeepsWhatItsClientSets() throws IOException {
        URI url = deploy("queue", 6379, "tcp");
        String redis = "redis-cli --tls --cacert CA --sni HOST -h HOST -p PORT";

        client(url, redis + " set colour green").succeeded();

        assertThat(client(url, redis + " get colour").succeeded()).isEqualTo("green\n");
        delete("queue");
    }

    @Test
    void mqttBrokerHandsOnWhatWasPublished() throws IOException {
        URI url = deploy("broker", 1883, "tcp");
        String topic = " --cafile CA -h HOST -p PORT -t kitchen -q 1";

        client(url, "mosquitto_pub" + topic + " --retain -m warm").succeeded();

        assertThat(client(url, "mosquitto_sub" + topic + " -C 1 -W 10").succeeded())
                .isEqualTo("warm\n");
        delete("broker");
    }

    @Test
    void digAsksANameServerOverUdp() {
        URI url = deploy("names", 5353, "udp");

        // nothing tells from outside that a server of datagrams listens
        await().untilAsserted(() -> assertThat(client(url, "dig +short +time=1 @127.0.0.1 -p PORT printer.example")
                        .succeeded())
                .isEqualTo("192.0.2.7\n"));
        delete("names");
    }

    @Test
    void gameKeepsItsPortOverADeploy() {
        URI url = deploy("echo", 7777, "udp");
        assertEchoes(url);

        ok("apps", "deploy", "echo", "--image", servers, "-e", "MAP=second");

        assertThat(zone.url("echo")).isEqualTo(url.toString());
        assertEchoes(url);
        delete("echo");
    }

    @Test
    void gameSeesItsPlayersAddressAndAnswersFromTheOneThatWasAsked() throws IOException {
        int port = deploy("caller", 7777, "udp").getPort();
        String route =
                zone.shell().run("ip", "-4", "route", "get", "198.51.100.1").succeeded();
        InetAddress machine = InetAddress.ofLiteral(route.replaceFirst("(?s).* src (\\S+).*", "$1"));
        String inFragments = "x".repeat(5000) + "\n";

        try (DatagramSocket player = new DatagramSocket(0, machine)) {
            await().ignoreExceptionsInstanceOf(IOException.class)
                    .untilAsserted(() -> assertThat(ask(player, machine, port, inFragments))
                            .isEqualTo(machine.getHostAddress() + ":" + player.getLocalPort() + " " + inFragments));
        }
        // left to the kernel, this answer would come from 127.0.0.1
        try (DatagramSocket player = new DatagramSocket(0, InetAddress.ofLiteral("127.0.0.1"))) {
            assertThat(ask(player, machine, port, "move\n")).endsWith(" move\n");
        }
        delete("caller");
    }

    /** Takes an answer only from where it asks. */
    private static String ask(DatagramSocket client, InetAddress server, int port, String text) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.US_ASCII);
        DatagramPacket answer = new DatagramPacket(new byte[8192], 8192);
        client.connect(server, port);
        client.setSoTimeout(10_000);
        client.send(new DatagramPacket(bytes, bytes.length));
        client.receive(answer);
        return new String(answer.getData(), 0, answer.getLength(), StandardCharsets.US_ASCII);
    }

    private void assertEchoes(URI url) {
        await().untilAsserted(() -> assertThat(client(url, "sh -c", "echo move | socat - UDP:HOST:PORT")
                        .succeeded())
                .isEqualTo("move\n"));
    }

    @Test
    void pageComesOverHttp3WhichItAnnounces() throws IOException {
        URI url = URI.create(zone.url(Zone.EXAMPLE));
        assertThat(zone.curl(url.toString(), "-I").succeeded()).contains("h3=\":" + url.getPort() + "\"");

        client(
                        url,
                        "gtlsclient -q --exit-on-all-streams-close --download",
                        folder.toString(),
                        "HOST",
                        "PORT",
                        url + "/index.html")
                .succeeded();

        assertThat(folder.resolve("index.html")).content().contains("Hello from StateMesh");
    }
}
