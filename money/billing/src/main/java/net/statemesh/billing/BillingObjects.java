// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing;

import static net.statemesh.api.access.Rbac.clusterRole;
import static net.statemesh.api.access.Rbac.only;
import static net.statemesh.api.access.Rbac.role;
import static net.statemesh.api.access.Rbac.rule;
import static net.statemesh.api.access.Rbac.watch;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.access.AuditHistories;
import net.statemesh.api.access.Rbac;
import net.statemesh.api.access.UserNames;
import net.statemesh.api.billing.BillingNames;
import net.statemesh.api.billing.Pause;
import net.statemesh.api.price.PriceList;
import net.statemesh.api.price.Prices;
import net.statemesh.metering.zone.MeteringObjects;

/** Installs the API objects of a billed zone. */
public final class BillingObjects {
    private static final String NAME = "statemesh-billing";

    private BillingObjects() {}

    /** Can be repeated, and keeps an existing price list. */
    public static void install(KubernetesClient administrator, String url, Duration period) {
        prepare(administrator, period);
        publish(administrator, url, List.of(url));
    }

    /** Directs clients to a URL. It writes only if something has changed. */
    public static void publish(KubernetesClient administrator, String url, List<String> candidates) {
        ConfigMap wanted = address(url)
                .edit()
                .addToData(BillingNames.CANDIDATES_KEY, String.join(",", candidates))
                .build();
        ConfigMap present = administrator.resource(wanted).get();
        if (present == null
                || !present.getData().entrySet().containsAll(wanted.getData().entrySet())) {
            administrator.resource(wanted).fieldManager(NAME).forceConflicts().serverSideApply();
        }
    }

    /** Installs everything but the URL. */
    public static void prepare(KubernetesClient administrator, Duration period) {
        Stream.of(MeteringObjects.all(), permissions())
                .<HasMetadata>flatMap(List::stream)
                .forEach(object -> administrator
                        .resource(object)
                        .fieldManager(NAME)
                        .forceConflicts()
                        .serverSideApply());
        var prices = administrator.resource(
                MeteringObjects.prices(new PriceList(Prices.DEFAULT, 0, Math.toIntExact(period.toSeconds()))));
        if (prices.get() == null) {
            prices.create();
        }
    }

    /** Returns the URL of the zone's billing service, if it has one. */
    public static Optional<String> installedUrl(KubernetesClient client) {
        return Optional.ofNullable(client.resource(address("")).get())
                .map(found -> found.getData().get(BillingNames.URL_KEY));
    }

    private static ConfigMap address(String url) {
        return new ConfigMapBuilder()
                .withNewMetadata()
                .withNamespace(PriceList.NAMESPACE)
                .withName(BillingNames.CONFIG_MAP)
                .endMetadata()
                .addToData(BillingNames.URL_KEY, url)
                .build();
    }

    private static List<HasMetadata> permissions() {
        String[] pauseQuotas = Pause.ofBilling().stream().map(Pause::quota).toArray(String[]::new);
        List<HasMetadata> all = new ArrayList<>(clusterRole(
                NAME,
                List.of(MeteringObjects.BILLING_GROUP),
                rule(ApiGroup.GROUP, "projects", "get", "list", "watch"),
                rule(ApiGroup.GROUP, "projects/status", "get", "patch"),
                watch(ApiGroup.GROUP, "volumes", "applications"),
                watch("apps", "deployments", "replicasets", "statefulsets", "daemonsets"),
                watch("batch", "jobs"),
                watch(Rbac.API_GROUP, "rolebindings"),
                rule("", "pods", "list", "watch", "delete"),
                rule("", "resourcequotas", "list", "watch", "create"),
                only(rule("", "resourcequotas", "delete"), pauseQuotas),
                rule("", "events", "create"),
                rule(ApiGroup.GROUP, "histories", "create"),
                only(rule(ApiGroup.GROUP, "histories", "get", "update"), AuditHistories.name(AuditHistories.BILLING)),
                rule("authentication.k8s.io", "tokenreviews", "create"),
                rule("authorization.k8s.io", "subjectaccessreviews", "create")));
        all.addAll(role(
                PriceList.NAMESPACE,
                NAME,
                "system:authenticated",
                only(rule("", "configmaps", "get", "list", "watch"), BillingNames.CONFIG_MAP, PriceList.NAME)));
        all.addAll(role(
                PriceList.NAMESPACE,
                NAME + "-period",
                MeteringObjects.BILLING_GROUP,
                only(rule("", "configmaps", "patch"), PriceList.NAME)));
        all.addAll(role(UserNames.NAMESPACE, NAME, MeteringObjects.BILLING_GROUP, rule("", "serviceaccounts", "get")));
        return all;
    }
}
