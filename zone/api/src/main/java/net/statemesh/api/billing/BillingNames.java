// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.billing;

/** Names and texts of the billing service. */
public final class BillingNames {
    /** The ConfigMap beside the price list that says where the service is. A zone without it is not billed. */
    public static final String CONFIG_MAP = "billing";

    public static final String URL_KEY = "url";

    private BillingNames() {}

    /** Returns the text that a wallet signs to pay for a project. The challenge changes with each link, so a signature works once. */
    public static String linkMessage(String zone, String project, String challenge) {
        return "I pay for the project " + project + " in the StateMesh zone " + zone + ".\nChallenge: " + challenge;
    }
}
