// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.member;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import java.time.Clock;
import java.util.List;
import net.statemesh.api.Labels;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.SystemNames;
import net.statemesh.zone.cache.ChangeHandler;
import net.statemesh.zone.cache.ZoneCache;
import net.statemesh.zone.exact.ExactDeletion;
import net.statemesh.zone.exact.ServerSideApply;
import net.statemesh.zone.plan.member.MemberObjects;
import net.statemesh.zone.plan.member.MemberPlan;
import net.statemesh.zone.plan.member.MemberPlan.Step;
import net.statemesh.zone.queue.WorkQueue;
import net.statemesh.zone.queue.Workers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a health member pod, which sends its node's heartbeats, beside each kubelet, as {@link MemberPlan} decides. */
public final class MemberController implements AutoCloseable {
    /** The only queue key, because the plan covers all nodes at once. */
    private static final String ALL = "members";

    private static final int CONFLICT = 409;
    private static final Logger LOG = LoggerFactory.getLogger(MemberController.class);
    private static final PatchContext APPLY = ServerSideApply.as(MemberObjects.COMPONENT);

    private final KubernetesClient client;
    private final ZoneCache cache;
    private final String image;
    private final Clock clock;
    private final WorkQueue<String> queue = new WorkQueue<>();
    private final Workers<String> worker;

    /** Starts the controller. The cache must be synced. */
    public MemberController(KubernetesClient client, ZoneCache cache, String image, Clock clock) {
        this.client = client;
        this.cache = cache;
        this.image = image;
        this.clock = clock;
        cache.nodes().addEventHandler(ChangeHandler.of(node -> queue.add(ALL), node -> queue.add(ALL)));
        cache.pods().addEventHandler(ChangeHandler.of(this::changed, this::changed));
        this.worker = Workers.start("members", 1, queue, all -> reconcile());
    }

    private void changed(Pod pod) {
        if (isMember(pod)) {
            queue.add(ALL);
        }
    }

    private static boolean isMember(Pod pod) {
        return MemberObjects.COMPONENT.equals(ObjectMetadata.labels(pod).get(Labels.MANAGED_BY));
    }

    private void reconcile() {
        List<Pod> members = cache.podsOfProject(SystemNames.NAMESPACE).stream()
                .filter(MemberController::isMember)
                .toList();
        MemberPlan.next(image, cache.nodes().getIndexer().list(), members, clock.instant())
                .forEach(this::perform);
        queue.addAfter(ALL, MemberPlan.PAUSE);
    }

    private void perform(Step step) {
        switch (step) {
            case Step.Place(Pod pod) -> place(pod);
            case Step.Replace(Pod pod) -> end(pod, "replaced");
            case Step.Remove(Pod pod) -> remove(pod);
        }
    }

    private void place(Pod pod) {
        String node = pod.getSpec().getNodeName();
        apply(MemberObjects.account(node));
        apply(MemberObjects.binding(node));
        try {
            client.resource(pod).create();
            LOG.info("member placed node={} image={}", node, image);
        } catch (KubernetesClientException e) {
            if (e.getCode() != CONFLICT) {
                throw e;
            }
            // The pod exists, but the watch has not shown it yet.
        }
    }

    private void end(Pod pod, String why) {
        ExactDeletion.delete(client, pod);
        LOG.info("member {} node={}", why, pod.getSpec().getNodeName());
    }

    /** Deletes the pod last, so that a failure is retried. */
    private void remove(Pod pod) {
        String name = pod.getMetadata().getName();
        client.rbac()
                .roleBindings()
                .inNamespace(SystemNames.NAMESPACE)
                .withName(name)
                .delete();
        client.serviceAccounts()
                .inNamespace(SystemNames.NAMESPACE)
                .withName(name)
                .delete();
        end(pod, "removed");
    }

    private void apply(HasMetadata object) {
        client.resource(object).patch(APPLY, object);
    }

    @Override
    public void close() {
        worker.close();
    }
}
