// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.ledger;

/**
 * The wallet of the zone's administrator, which earns the network fee and funds credits.
 *
 * @param sponsorsProjects whether it pays for projects that have no wallet of their own, except self-service projects
 */
public record ZoneWallet(String address, boolean sponsorsProjects) {
    /** Returns the wallet that pays for a project, or the empty string, whose accounts never have money. */
    public String payerOf(BilledProject project) {
        return payerOf(project, project.wallet());
    }

    /** Returns the payer for a time in which the project had this linked wallet, or none. */
    public String payerOf(BilledProject project, String linked) {
        return sponsors(project, linked) ? address : linked;
    }

    public boolean sponsors(BilledProject project) {
        return sponsors(project, project.wallet());
    }

    private boolean sponsors(BilledProject project, String linked) {
        return sponsorsProjects && !project.selfService() && linked.isEmpty();
    }
}
