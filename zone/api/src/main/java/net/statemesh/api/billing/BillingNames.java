// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.billing;

/** Names and texts of the billing service. */
public final class BillingNames {
    /**
     * The ConfigMap with the billing service's URL, in the namespace of the price list. A zone without it is not
     * billed.
     */
    public static final String CONFIG_MAP = "billing";

    public static final String URL_KEY = "url";

    /** The comma-separated URLs of all machines that can run the service. Only the active one accepts connections. */
    public static final String CANDIDATES_KEY = "candidates";

    private BillingNames() {}

    /**
     * Returns the text that a wallet signs to become the payer of a project. The challenge changes each time a wallet
     * is linked, so a signature works once.
     */
    public static String linkMessage(String zone, String project, String challenge) {
        return "I pay for the project " + project + " in the StateMesh zone " + zone + ".\nChallenge: " + challenge;
    }

    /** Returns the text that a wallet signs to end its link to a project. */
    public static String unlinkMessage(String zone, String project, String challenge) {
        return "I stop paying for the project " + project + " in the StateMesh zone " + zone + ".\nChallenge: "
                + challenge;
    }

    /** Returns the text that a wallet signs to read its statement until a time. */
    public static String statementMessage(String zone, String expires) {
        return "I read the statement of my wallet in the StateMesh zone " + zone + ".\nExpires: " + expires;
    }
}
