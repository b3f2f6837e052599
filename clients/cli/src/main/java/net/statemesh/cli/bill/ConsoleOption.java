// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.bill;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import net.statemesh.api.access.ConsoleNames;
import net.statemesh.api.billing.BillingErrors;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.Session;
import net.statemesh.cli.access.ConsoleClient;
import net.statemesh.cli.billing.BillingApi;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.Kubeconfig;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Mixin: reaches the public services of a zone without a login. */
public final class ConsoleOption {
    @Option(
            names = "--console",
            paramLabel = "URL",
            description = "Address of the zone's console. With it, the command needs no login.")
    private @Nullable URI console;

    @Option(
            names = "--ca",
            paramLabel = "FILE",
            description = "CA certificate of a console that is not publicly trusted.")
    private @Nullable Path authority;

    boolean isGiven() {
        return console != null;
    }

    /** The caller must close the result. */
    BillingApi open(Session session) {
        return client().map(client -> new BillingApi(
                        client.url().resolve(ConsoleNames.BILLING_PATH).toString(),
                        new Kubeconfig(
                                client.url(), "anonymous", client.authorityPem().orElse(null), null, null, null)))
                .orElseGet(() -> ofLogin(session));
    }

    /** Returns empty without {@code --console}. */
    public Optional<ConsoleClient> client() {
        URI url = console;
        if (url == null) {
            if (authority != null) {
                throw new StateMeshException(CliErrors.USAGE, "--ca needs --console URL.");
            }
            return Optional.empty();
        }
        if (!"https".equals(url.getScheme()) || url.getHost() == null) {
            throw BillingErrors.invalid("--console", url.toString(), "a URL such as https://console.example.com");
        }
        return Optional.of(new ConsoleClient(url, Optional.ofNullable(authorityPem())));
    }

    static BillingApi ofLogin(Session session) {
        try (ApiClient api = session.api()) {
            return BillingApi.require(api);
        }
    }

    private @Nullable String authorityPem() {
        Path file = authority;
        try {
            return file == null ? null : Files.readString(file);
        } catch (IOException _) {
            throw BillingErrors.invalid("--ca", String.valueOf(file), "a readable PEM file");
        }
    }
}
