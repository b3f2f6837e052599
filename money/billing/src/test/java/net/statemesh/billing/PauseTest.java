// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.time.Duration;
import java.time.Instant;
import java.util.OptionalLong;
import java.util.function.Predicate;
import net.statemesh.api.price.PriceList;
import net.statemesh.api.price.Prices;
import net.statemesh.api.price.Reservation;
import net.statemesh.api.project.Project;
import net.statemesh.api.project.SpendBudget;
import net.statemesh.billing.funds.FundsController;
import net.statemesh.billing.funds.Webhooks;
import net.statemesh.billing.funds.ZoneView;
import net.statemesh.billing.ledger.Account.Kind;
import net.statemesh.billing.ledger.BilledProject;
import net.statemesh.billing.ledger.Book;
import net.statemesh.billing.ledger.FundingState;
import net.statemesh.billing.ledger.Postings;
import net.statemesh.billing.ledger.Projects;
import net.statemesh.billing.ledger.ZoneWallet;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The funds controller, which takes steps only when the test says so. */
@Tag("acceptance")
class PauseTest extends BilledZone {
    private static final ZoneWallet ZONE = new ZoneWallet("zone", true);

    private ZoneView zone;
    private FundsController funds;

    @BeforeAll
    void fundAProjectWithTwoJobs() {
        createProject("capped");
        createJob("small", "100m");
        createJob("large", "1");
        zone = parts.keep(new ZoneView(billingClient, ledger));
        funds = new FundsController(ledger, ZONE, zone, new Webhooks(ledger, TestLedger.ZONE, true));
        Book book = new Book();
        book.move(Kind.DEPOSITS.of(ZONE.address()), Kind.AVAILABLE.of(ZONE.address()), 1_000_000);
        ledger.write(sql -> new Postings(sql).post("deposit", "deposit", book));
    }

    @Test
    void pauseEndsWhenTheWorkloadThatCausedItIsDeleted() {
        Pod small = api.pods().inNamespace("capped").withName("small").require();
        BilledProject running = reconciled();
        ledger.write(sql -> new Projects(sql).limit(running.uid(), OptionalLong.of(2000)));

        assertThat(reconciled().state()).isEqualTo(FundingState.PAUSE_PENDING);
        assertThat(reconciled().state()).isEqualTo(FundingState.SPEND_LIMIT);
        BilledProject paused = reconciled();
        assertThat(paused.hourlyMicros()).isZero();
        assertThat(paused.state()).isEqualTo(FundingState.SPEND_LIMIT);
        assertThat(paused.requiredMicros()).isCloseTo(running.requiredMicros(), within(2L));

        api.pods().inNamespace("capped").withGracePeriod(0).delete();
        api.batch().v1().jobs().inNamespace("capped").withName("large").delete();

        BilledProject resumed = reconcileUntil(project -> project.state() == FundingState.FUNDED);
        assertThat(resumed.requiredMicros()).isEqualTo(2 * Prices.DEFAULT.hourlyMicros(Reservation.of(small)));
    }

    @Test
    void podFromBeforeAnUpgradeIsHeldAtTheRateThatItPays() {
        ConfigMap checkpoint = new ConfigMapBuilder()
                .withNewMetadata()
                .withNamespace(PriceList.NAMESPACE)
                .withName("checkpoint")
                .endMetadata()
                .build();
        api.resource(checkpoint).create();
        createProject("old");
        api.resource("""
                        ---
                        {apiVersion: v1, kind: Pod, metadata: {namespace: old, name: web},
                         spec: {nodeName: node-1,
                          containers: [{name: a, image: a, resources: {requests: {cpu: 20m, memory: 32Mi}}}]}}
                        """).create();
        BilledProject running =
                await().atMost(Duration.ofMinutes(1)).until(() -> reconciled("old"), each -> each.hourlyMicros() > 0);
        ledger.write(sql -> new Projects(sql).limit(running.uid(), OptionalLong.of(1000)));

        assertThat(running.hourlyMicros()).isEqualTo(Prices.DEFAULT.hourlyMicros(new Reservation(20, 32, 0, 0)));
        assertThat(reconciled("old").state()).isEqualTo(FundingState.DAY_LEFT);

        api.resource(checkpoint.edit().addToData("limitsFrom", "1").build()).update();
        assertThat(reconciled("old").state()).isEqualTo(FundingState.PAUSE_PENDING);
    }

    @Test
    void projectShowsWhatItsLimitCoversWhileItHasOne() {
        createProject("budgeted");
        Resource<Project> project = api.resources(Project.class).withName("budgeted");
        String uid = project.get().getMetadata().getUid();
        await().atMost(Duration.ofMinutes(1))
                .until(() ->
                        zone.projects().stream().anyMatch(each -> each.uid().equals(uid)));
        assertThat(reconciled("budgeted").uid()).isEqualTo(uid);
        assertThat(project.get().getStatus()).isNull();

        ledger.write(sql -> new Projects(sql).limit(uid, OptionalLong.of(2001)));
        reconciled("budgeted");
        assertThat(project.get().getStatus().budget()).isEqualTo(new SpendBudget(1000, Prices.DEFAULT.text()));

        ledger.write(sql -> new Projects(sql).limit(uid, OptionalLong.empty()));
        await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
            reconciled("budgeted");
            assertThat(project.get().getStatus().budget()).isNull();
        });
    }

    private BilledProject reconcileUntil(Predicate<BilledProject> condition) {
        return await().atMost(Duration.ofMinutes(1)).until(() -> reconciled(), condition);
    }

    private BilledProject reconciled() {
        return reconciled("capped");
    }

    private BilledProject reconciled(String project) {
        Instant now = Instant.ofEpochSecond(seconds.addAndGet(TestLedger.HOUR));
        funds.reconcile(now, true);
        return ledger.read(sql -> new Projects(sql).named(project, now)).getFirst();
    }

    private void createJob(String name, String cpu) {
        String spec =
                "restartPolicy: Never, containers: [{name: a, image: a, resources: {requests: %1$s, limits: %1$s}}]"
                        .formatted("{cpu: '" + cpu + "', memory: 16Mi}");
        HasMetadata job = api.resource("""
                        ---
                        {apiVersion: batch/v1, kind: Job, metadata: {namespace: capped, name: %s},
                         spec: {template: {spec: {%s}}}}
                        """.formatted(name, spec)).create();
        api.resource("""
                        ---
                        {apiVersion: v1, kind: Pod, spec: {nodeName: node-1, %s},
                         metadata: {namespace: capped, name: %s,
                          ownerReferences: [{apiVersion: batch/v1, kind: Job, name: %s, uid: '%s', controller: true}]}}
                        """.formatted(spec, name, name, job.getMetadata().getUid()))
                .create();
    }
}
