// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import net.statemesh.api.volume.Volume;
import net.statemesh.block.catalog.Host;
import net.statemesh.storage.catalog.Question;

/** Describes the zone's nodes and the users of its volumes to the catalog's voters. */
record Surveys(ZoneObjects objects, Membership membership) {
    Question.Survey next() {
        Map<String, Question.Standing> nodes = new HashMap<>(objects.standings());
        Map<String, Host.Tier> lowestTiers = lowestTiers();
        membership.surveying(Map.copyOf(nodes));
        membership.allowing(lowestTiers);
        membership.controlServices().forEach(name -> nodes.put(name, new Question.Standing(name, Host.Use.CLOSED)));
        return new Question.Survey(
                nodes, !nodes.isEmpty(), membership.directory().hasTrustedVoters() ? users() : Map.of(), lowestTiers);
    }

    /** Returns the lowest tier of each volume whose project allows unvouched nodes. */
    Map<String, Host.Tier> lowestTiers() {
        Map<String, Host.Tier> tiers = new HashMap<>();
        for (Volume volume : objects.volumes()) {
            // A Volume of the same name in another project cannot lower the tier.
            tiers.merge(
                    volume.getMetadata().getName(),
                    objects.lowestTier(volume.getMetadata().getNamespace()),
                    (one, other) -> one.isAtLeast(other) ? one : other);
        }
        tiers.values().removeIf(Host.Tier.VOUCHED::equals);
        return tiers;
    }

    /** A claim can name any volume, so only the claim in the volume's own project counts. */
    private Map<String, Set<String>> users() {
        List<Volume> volumes = objects.volumes();
        Map<String, PersistentVolumeClaim> claims = ClaimedVolumes.of(objects.claims(), volumes);
        Map<String, Set<String>> users = new HashMap<>();
        for (Volume volume : volumes) {
            PersistentVolumeClaim claim = claims.get(Cache.metaNamespaceKeyFunc(volume));
            users.put(volume.getMetadata().getName(), claim == null ? Set.of() : membership.nodesUsing(claim));
        }
        return users;
    }
}
