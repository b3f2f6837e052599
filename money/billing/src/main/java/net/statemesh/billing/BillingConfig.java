// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import javax.net.ssl.SSLContext;
import net.statemesh.billing.escrow.Escrow;
import net.statemesh.postgres.DatabaseUrl;

/**
 * What the billing service needs.
 *
 * @param home the folder with the ledger's dump and the newest leaves
 * @param sponsorsProjects whether the zone's wallet pays for projects without a wallet, except self-service ones
 * @param allowsPrivateWebhooks whether webhooks may use plain HTTP and private addresses
 */
public record BillingConfig(
        DatabaseUrl database,
        Path home,
        Escrow escrow,
        boolean sponsorsProjects,
        boolean allowsPrivateWebhooks,
        InetSocketAddress address,
        SSLContext tls) {
    /** The dump in {@code home} from which an empty database is filled. */
    public static final String DUMP = "ledger.zip";
}
