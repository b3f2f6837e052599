// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.workload;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.OwnerReference;
import java.util.ArrayList;
import java.util.List;
import net.statemesh.machine.Json;
import net.statemesh.zone.plan.LabelSelectors;

/** Adopts the orphans that match an owner's selector, and releases its objects that no longer match. */
public final class Adoption {
    private Adoption() {}

    /**
     * Returns the owner's objects, oldest first. If this adds writes to the plan, the caller must stop planning,
     * because the result is about to change.
     */
    public static <T extends HasMetadata> List<T> claim(
            HasMetadata owner, LabelSelector selector, Class<T> kind, Stock stock, WorkloadPlan plan) {
        String namespace = owner.getMetadata().getNamespace();
        List<T> own = stock.controlledBy(kind, namespace, Metadata.uid(owner));
        if (!Metadata.isDeleting(owner)) {
            own.stream()
                    .filter(object -> !LabelSelectors.matches(selector, object) && !Metadata.isDeleting(object))
                    .forEach(object -> plan.add(owned(object, kind, owner, false)));
            List<T> orphans = stock.controlledBy(kind, namespace, "").stream()
                    .filter(object -> LabelSelectors.matches(selector, object) && !Metadata.isDeleting(object))
                    .toList();
            if (!orphans.isEmpty()) {
                // The owner may have been deleted in a way that orphaned them on purpose.
                plan.add(new Write.Confirm(owner));
                orphans.forEach(object -> plan.add(owned(object, kind, owner, true)));
            }
        }
        return own.stream().sorted(Metadata.oldestFirst()).toList();
    }

    private static <T extends HasMetadata> Write owned(T object, Class<T> kind, HasMetadata owner, boolean controlled) {
        List<OwnerReference> owners = new ArrayList<>(object.getMetadata().getOwnerReferences());
        owners.removeIf(each -> each.getUid().equals(Metadata.uid(owner)));
        if (controlled) {
            owners.add(Metadata.asController(owner));
        }
        T changed = Json.standard().convertValue(Json.tree(object), kind);
        changed.getMetadata().setOwnerReferences(owners);
        return new Write.Update(object, changed);
    }
}
