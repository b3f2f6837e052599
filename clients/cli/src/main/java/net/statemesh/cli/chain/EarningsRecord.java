// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.chain;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import net.statemesh.cli.billing.BillingApi;
import net.statemesh.cli.client.Kubeconfig;
import net.statemesh.evm.type.Address;
import net.statemesh.payments.evm.Json;

/**
 * What a machine keeps in order to claim its earnings from a zone. Nothing in it is secret.
 *
 * @param payee the owner of the node's tower when the record was written
 * @param authority the zone's CA certificate in PEM
 * @param candidates the URLs to which billing can fail over
 */
public record EarningsRecord(
        String zone,
        String node,
        Address operator,
        Address payee,
        String billingUrl,
        String authority,
        List<String> candidates) {
    public EarningsRecord(
            String zone, String node, Address operator, Address payee, String billingUrl, String authority) {
        this(zone, node, operator, payee, billingUrl, authority, List.of());
    }

    /** The files of earlier releases have no candidates. */
    static EarningsRecord read(Path file) {
        ObjectNode stored = Json.read(file, ObjectNode.class);
        stored.putIfAbsent("candidates", stored.arrayNode());
        return Json.parse("The file '" + file + "'", stored.toString(), EarningsRecord.class);
    }

    /** Returns a client without credentials, which the caller must close. */
    public BillingApi billing() {
        return new BillingApi(
                billingUrl, candidates, new Kubeconfig(URI.create(billingUrl), node, authority, null, null, null));
    }

    boolean isNamed(String word) {
        return word.equals(node)
                || word.equalsIgnoreCase(operator.toString())
                || word.equalsIgnoreCase(payee.toString());
    }
}
