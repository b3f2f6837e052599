// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contract.admission;

import static net.statemesh.zone.TestZone.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.function.UnaryOperator;
import net.statemesh.api.SystemNames;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.project.ProjectSpec;
import net.statemesh.contract.engine.Answer;
import net.statemesh.contract.engine.ApiClient;
import net.statemesh.contract.engine.Engine;
import net.statemesh.machine.Parts;
import net.statemesh.zone.FakeKubelet;
import net.statemesh.zone.Master;
import net.statemesh.zone.MasterConfig;
import net.statemesh.zone.PlayedZone;
import net.statemesh.zone.install.RegistryRoles;
import net.statemesh.zone.install.ZoneInstaller;

/** An installed zone with a real master, simulated kubelets, and the project {@code shop} of the user {@code alice}. */
final class GuardedZone implements PlayedZone, AutoCloseable {
    static final ZoneSettings SETTINGS = new ZoneSettings("z", "example.net", 443, 80, "registry.invalid:5000");
    static final String DRY_RUN = "?dryRun=All";

    private final Parts parts = new Parts();
    private final KubernetesClient client;
    private final FakeKubelet kubelet;
    final Engine engine;
    final ApiClient administrator;
    final ApiClient master;
    final ApiClient owner;

    GuardedZone(Engine engine, UnaryOperator<ZoneInstaller> target) {
        this.engine = parts.keep(engine);
        client = parts.keep(engine.fabric8("admin", "system:masters"));
        administrator = parts.keep(engine.admin());
        master = user("statemesh:master", SystemNames.MASTERS_GROUP);
        owner = user("system:serviceaccount:statemesh-users:alice");
        target.apply(new ZoneInstaller(client, RegistryRoles.all())).install(SETTINGS);
        kubelet = parts.keep(new FakeKubelet(engine.fabric8("kubelets", "system:masters")));
        parts.keep(Master.start(
                parts.keep(engine.fabric8("statemesh:master", SystemNames.MASTERS_GROUP)),
                MasterConfig.oneOfSeveral("statemesh:master")));
        addProject("shop", ProjectSpec.ownedBy("alice"));
        await().until(() -> administrator
                        .get("/api/v1/namespaces/shop/serviceaccounts/default")
                        .code()
                == 200);
    }

    ApiClient user(String name, String... groups) {
        return parts.keep(engine.user(name, groups));
    }

    /** No node lifecycle controller runs here to remove a new node's taint. */
    void addReadyNode(String name) {
        addNode(name, "4");
        administrator.merge("/api/v1/nodes/" + name, "{spec: {taints: null}}").succeeded();
        kubelet.live(name);
    }

    /** The message tells a rule's denial from a failed expression, which also denies. */
    static void assertDenied(Answer response, String message) {
        assertThat(response.code()).as(response::message).isIn(403, 422);
        assertThat(response.message()).contains(message).doesNotContain("resulted in error", "failed expression");
    }

    @Override
    public KubernetesClient admin() {
        return client;
    }

    @Override
    public FakeKubelet kubelet() {
        return kubelet;
    }

    @Override
    public void close() {
        parts.close();
    }
}
