// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import net.statemesh.cli.billing.BillingApi;
import net.statemesh.console.market.Market;
import net.statemesh.console.zone.ZoneAccess;
import org.jspecify.annotations.Nullable;

/** Gives the public pages their view of the zone. */
final class MarketSources implements Market.Sources, AutoCloseable {
    private final ZoneAccess zone;
    private @Nullable URI billingUrl;
    private @Nullable BillingApi billing;

    MarketSources(ZoneAccess zone) {
        this.zone = zone;
    }

    @Override
    public String zone() {
        return zone.settings().name();
    }

    @Override
    public Optional<String> chainUrl() {
        return zone.chainUrl();
    }

    @Override
    public Optional<JsonNode> billing(String method, String path, @Nullable JsonNode body) {
        return zone.billing().map(this::billingAt).map(api -> body == null ? api.get(path) : api.post(path, body));
    }

    private synchronized BillingApi billingAt(URI url) {
        if (billing == null || !url.equals(billingUrl)) {
            close();
            billing = new BillingApi(url.toString(), zone.anonymousIdentity());
            billingUrl = url;
        }
        return billing;
    }

    @Override
    public Optional<JsonNode> read(String path) {
        return zone.read(path);
    }

    @Override
    public Optional<Path> bridgeFolder() {
        return zone.config().folder();
    }

    @Override
    public synchronized void close() {
        if (billing != null) {
            billing.close();
        }
    }
}
