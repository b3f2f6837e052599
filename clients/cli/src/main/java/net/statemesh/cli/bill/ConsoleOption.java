// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.bill;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import net.statemesh.api.access.ConsoleNames;
import net.statemesh.api.billing.BillingErrors;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.Session;
import net.statemesh.cli.billing.BillingApi;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.Kubeconfig;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Mixin: lets a wallet's holder reach the billing service without a login. */
final class ConsoleOption {
    @Option(
            names = "--console",
            paramLabel = "URL",
            description = "Address of the zone's console. With it, the wallet's key needs no login.")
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
        URI url = console;
        if (url == null) {
            if (authority != null) {
                throw new StateMeshException(CliErrors.USAGE, "--ca needs --console URL.");
            }
            return ofLogin(session);
        }
        if (!"https".equals(url.getScheme()) || url.getHost() == null) {
            throw BillingErrors.invalid("--console", url.toString(), "a URL such as https://console.example.com");
        }
        return new BillingApi(
                url.resolve(ConsoleNames.BILLING_PATH).toString(),
                new Kubeconfig(url, "anonymous", authorityPem(), null, null, null));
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
