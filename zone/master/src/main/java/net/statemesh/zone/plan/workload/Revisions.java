// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.fabric8.kubernetes.api.model.apps.ControllerRevisionBuilder;
import io.fabric8.kubernetes.api.model.runtime.RawExtension;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import net.statemesh.machine.Json;
import org.jspecify.annotations.Nullable;

/**
 * The template history of a StatefulSet or DaemonSet, stored in the ControllerRevisions that {@code kubectl rollout}
 * reads.
 */
public final class Revisions {
    /** The label on pods and revisions. */
    public static final String LABEL = "controller-revision-hash";

    private static final String DIRECTIVE = "$patch";
    private static final int DEFAULT_LIMIT = 10;

    private final HasMetadata owner;
    private final Stock stock;
    private final WorkloadPlan plan;
    private final List<ControllerRevision> all;

    /** Loads the revisions, and may add {@link Adoption} writes to the plan. */
    public Revisions(HasMetadata owner, LabelSelector selector, Stock stock, WorkloadPlan plan) {
        this.owner = owner;
        this.stock = stock;
        this.plan = plan;
        this.all = Adoption.claim(owner, selector, ControllerRevision.class, stock, plan).stream()
                .sorted(Comparator.comparing(ControllerRevision::getRevision))
                .toList();
    }

    /**
     * Returns the template's revision, or plans its creation and returns empty. A reused revision gets the next number.
     */
    public Optional<ControllerRevision> newest(PodTemplateSpec template) {
        String hash = Templates.hash(template);
        String free = Templates.freeHash(owner, hash, ControllerRevision.class, stock);
        Optional<ControllerRevision> found = all.reversed().stream()
                .filter(revision -> hash(revision).equals(free)
                        || Templates.hash(template(revision)).equals(hash))
                .findFirst();
        long next = all.isEmpty() ? 1 : all.getLast().getRevision() + 1;
        if (found.isEmpty()) {
            plan.add(new Write.Create(revision(template, free, next)));
        } else if (!found.get().equals(all.getLast())) {
            plan.add(new Write.Update(
                    found.get(), found.get().edit().withRevision(next).build()));
        }
        return found;
    }

    public Optional<ControllerRevision> named(@Nullable String name) {
        return all.stream()
                .filter(revision -> Metadata.name(revision).equals(name))
                .findFirst();
    }

    /** Deletes the oldest unused revisions beyond the limit, and those with a value that has become a secret. */
    public void prune(@Nullable Integer limit, PodTemplateSpec current, Predicate<ControllerRevision> inUse) {
        List<ControllerRevision> unused = all.stream().filter(inUse.negate()).toList();
        List<ControllerRevision> surplus = unused.subList(
                0, Math.max(0, unused.size() - Math.max(0, Objects.requireNonNullElse(limit, DEFAULT_LIMIT))));
        unused.stream()
                .filter(revision -> surplus.contains(revision) || Templates.exposesSecret(template(revision), current))
                .filter(revision -> !Metadata.isDeleting(revision))
                .forEach(revision -> plan.add(new Write.Delete(revision, Write.Manner.GRACEFULLY)));
    }

    public static String hash(HasMetadata podOrRevision) {
        return Metadata.labels(podOrRevision).getOrDefault(LABEL, "");
    }

    public static PodTemplateSpec template(ControllerRevision revision) {
        JsonNode data = Json.tree(revision.getData());
        return data.at("/spec/template") instanceof ObjectNode template
                ? Json.standard().convertValue(template.without(DIRECTIVE), PodTemplateSpec.class)
                : new PodTemplateSpec();
    }

    /** A revision's data is the patch that restores the template. */
    private ControllerRevision revision(PodTemplateSpec template, String hash, long number) {
        ObjectNode replacing = Json.tree(template);
        Map<?, ?> patch = Json.standard().convertValue(replacing.put(DIRECTIVE, "replace"), Map.class);
        ControllerRevision revision = new ControllerRevisionBuilder()
                .withNewMetadata()
                .withNamespace(owner.getMetadata().getNamespace())
                .withName(Templates.name(Metadata.name(owner), hash))
                .addToLabels(template.getMetadata().getLabels())
                .addToLabels(LABEL, hash)
                .addToAnnotations(Metadata.annotations(owner))
                .removeFromAnnotations("kubectl.kubernetes.io/last-applied-configuration")
                .withOwnerReferences(Metadata.asController(owner))
                .endMetadata()
                .withRevision(number)
                .build();
        revision.setData(new RawExtension(Map.of("spec", Map.of("template", patch))));
        return revision;
    }
}
