// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.client;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.RSAPrivateKey;
import java.util.Base64;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.machine.SystemProgram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KubeconfigTest {
    @TempDir
    Path folder;

    @Test
    void readsTheCurrentContextInlineAndFromFiles() throws IOException {
        Files.writeString(folder.resolve("ca.pem"), "AUTHORITY");
        Path file = Files.writeString(folder.resolve("kubeconfig"), """
            apiVersion: v1
            kind: Config
            current-context: two
            contexts:
            - {name: one, context: {cluster: c1, user: u1}}
            - {name: two, context: {cluster: c2, user: u2}}
            clusters:
            - {name: c1, cluster: {server: "https://one"}}
            - name: c2
              cluster: {server: "https://two:6443", certificate-authority: ca.pem}
            users:
            - {name: u1, user: {token: no}}
            - name: u2
              user: {client-certificate-data: %s, token: abc}
            """.formatted(
                        Base64.getEncoder().encodeToString("CHAIN".getBytes(US_ASCII))));
        Kubeconfig read = Kubeconfig.read(file);
        assertThat(read.server()).hasToString("https://two:6443");
        assertThat(read.user()).isEqualTo("u2");
        assertThat(read.authorityPem()).isEqualTo("AUTHORITY");
        assertThat(read.certificatePem()).isEqualTo("CHAIN");
        assertThat(read.token()).isEqualTo("abc");
    }

    @Test
    void sayWhatIsMissing() throws IOException {
        Path file = Files.writeString(folder.resolve("kubeconfig"), "current-context: x\ncontexts: []\n");
        assertThatThrownBy(() -> Kubeconfig.read(file)).hasMessageContaining("it has no entry 'x' in contexts");
        assertThatThrownBy(() -> Kubeconfig.read(folder.resolve("none")))
                .hasMessageContaining("the file does not exist");
    }

    @Test
    void readsKeysAsInstallersWriteThem() throws Exception {
        assertThat(PrivateKeyPem.parse(openssl("ecparam", "-name", "prime256v1", "-genkey", "-noout")))
                .isInstanceOf(ECPrivateKey.class);
        assertThat(PrivateKeyPem.parse(openssl("ecparam", "-name", "secp384r1", "-genkey", "-noout")))
                .isInstanceOf(ECPrivateKey.class);
        assertThat(PrivateKeyPem.parse(openssl("genrsa", "-traditional", "2048")))
                .isInstanceOf(RSAPrivateKey.class);
        assertThat(PrivateKeyPem.parse(openssl("genpkey", "-algorithm", "RSA"))).isInstanceOf(RSAPrivateKey.class);
        assertThat(PrivateKeyPem.parse(openssl("genpkey", "-algorithm", "ed25519"))
                        .getAlgorithm())
                .isEqualTo("EdDSA");
        assertThatThrownBy(() -> PrivateKeyPem.parse("nothing")).hasMessageContaining("no PEM block");
    }

    private static String openssl(String... arguments) throws IOException, InterruptedException {
        java.util.List<String> command = new java.util.ArrayList<>(java.util.List.of("openssl"));
        command.addAll(java.util.List.of(arguments));
        SystemProgram.Result made =
                SystemProgram.of(new ProcessBuilder(command)).run();
        assertThat(made.exitCode()).as(made.errors()).isZero();
        return made.output();
    }

    @Test
    void tokenFileGoesBeforeToken() throws IOException {
        Files.writeString(folder.resolve("token"), "new\n");
        assertThat(read("", "token: old, tokenFile: token").token()).isEqualTo("new");
    }

    @Test
    void saysHowToGetToTheServer() throws IOException {
        assertThat(read("", "token: a").route()).isEqualTo(Kubeconfig.Route.PLAIN);
        assertThat(read(
                                ", insecure-skip-tls-verify: True, tls-server-name: api.example, proxy-url:"
                                        + " 'http://proxy:3128'",
                                "token: a")
                        .route())
                .isEqualTo(new Kubeconfig.Route(false, "api.example", URI.create("http://proxy:3128")));
        assertThatThrownBy(() -> read(", proxy-url: 'socks5://proxy:1080'", "token: a"))
                .hasMessageContaining("proxy-url is 'socks5://proxy:1080', but must have the form http://HOST:PORT");
        assertThatThrownBy(() -> read(", insecure-skip-tls-verify: true, certificate-authority: ca.crt", "token: a"))
                .hasMessageContaining("contradict each other");
    }

    @Test
    void whoeverAsksForAnotherIsNotTakenForHimself() {
        assertThatThrownBy(() -> read("", "token: a, as: bob"))
                .hasMessageContaining("has the field 'as', which statemesh does not support");
    }

    @Test
    void programsGiveCredentials() throws IOException {
        Path program = Files.writeString(folder.resolve("login"), """
            #!/bin/sh
            case $KUBERNETES_EXEC_INFO in *'"server":"https://one"'*) ;; *) exit 3 ;; esac
            echo "{\\"status\\": {\\"token\\": \\"$1 of $TEAM\\"}}"
            """);
        assertThat(program.toFile().setExecutable(true)).isTrue();
        String exec = "exec: {apiVersion: client.authentication.k8s.io/v1, command: ./login, args: [key],"
                + " env: [{name: TEAM, value: shop}], interactiveMode: Never, provideClusterInfo: %s}";
        assertThat(read("", exec.formatted("true")).token()).isEqualTo("key of shop");
        assertThatThrownBy(() -> read("", exec.formatted("false")))
                .isInstanceOfSatisfying(
                        StateMeshException.class,
                        problem -> assertThat(problem.evidence()).containsExactly("it exited with code 3"));
    }

    private Kubeconfig read(String cluster, String user) throws IOException {
        return Kubeconfig.read(Files.writeString(
                folder.resolve("kubeconfig"),
                "current-context: a\ncontexts: [{name: a, context: {cluster: a, user: a}}]\n"
                        + "clusters: [{name: a, cluster: {server: 'https://one'" + cluster + "}}]\n"
                        + "users: [{name: a, user: {" + user + "}}]\n"));
    }
}
