// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.api;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import net.statemesh.api.access.UserNames;
import net.statemesh.billing.funds.ZoneView;
import net.statemesh.billing.ledger.BilledProject;
import net.statemesh.billing.ledger.Ledger;
import net.statemesh.billing.ledger.Projects;

/** Ends a wallet's link when the member who made it is no longer in the project. One thread calls it. */
public final class MemberLinks {
    private final Ledger ledger;
    private final ZoneView zone;
    private final InstantSource clock;
    private final BillingAudit audit;
    private final Caller billing;
    private boolean knowsEarlierLinks;

    public MemberLinks(KubernetesClient client, Ledger ledger, ZoneView zone, InstantSource clock) {
        this.ledger = ledger;
        this.zone = zone;
        this.clock = clock;
        this.audit = new BillingAudit(client, clock);
        this.billing = new Caller(client, "billing", List.of());
    }

    public void reconcile() {
        for (Projects.MemberLink link : ledger.read(sql -> new Projects(sql).memberLinks())) {
            if (!zone.hasMember(link.project(), link.member())
                    && ledger.change(sql -> new Projects(sql).endLink(link.uid(), link.links(), clock.instant()))) {
                audit.record(billing, link.project(), "wallet", "none, because " + link.member() + " has left");
            }
        }
        if (!knowsEarlierLinks) {
            ledger.read(sql -> new Projects(sql).all(Instant.EPOCH)).stream()
                    .filter(project ->
                            project.deleted() == 0 && !project.wallet().isEmpty())
                    .filter(project -> ledger.read(sql -> new Projects(sql).linkedBy(project.uid()))
                            .isEmpty())
                    .forEach(this::attribute);
            knowsEarlierLinks = true;
        }
    }

    /**
     * Earlier releases recorded who made a link only in the audit trail. If that member has already left, the link
     * stays, so that an upgrade pauses nothing.
     */
    private void attribute(BilledProject project) {
        String owner = UserNames.canonical(ledger.read(sql -> new Projects(sql).owner(project.uid())));
        audit.linker(project.name(), project.wallet())
                .filter(user -> !user.equals(owner) && zone.hasMember(project.name(), user))
                .map(member -> new Projects.MemberLink(project.uid(), project.name(), member, project.links()))
                .ifPresent(link -> ledger.write(sql -> new Projects(sql).attribute(link)));
    }
}
