// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.admission;

import static net.statemesh.zone.admission.PolicyBuilder.CREATE;
import static net.statemesh.zone.admission.PolicyBuilder.UPDATE;

import java.util.List;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.application.ChangeErrors;
import net.statemesh.api.application.Consent;
import net.statemesh.api.region.RegionNames;

/** Denies changes after which an Application would not find its data. The master's own changes are exempt. */
final class ApplicationStoragePolicies {
    private ApplicationStoragePolicies() {}

    /**
     * A store that the zone creates on demand takes the place of a mounted one only with {@link Consent}. A volume
     * without a size must exist, so naming one is a deliberate choice.
     */
    static PolicyBuilder replacements() {
        return policy("statemesh-replaced-volumes", UPDATE)
                .when("no-consent", "!" + Cel.isRenewed(Consent.REPLACE_VOLUMES))
                .let("before", mounts("oldObject"))
                .let("after", mounts("object"))
                .let(
                        "created",
                        "variables.after.filter(a, a.onDemand == 'true' && !variables.before.exists(b, b.store == a.store))")
                .let("replaced", """
                        variables.before.filter(b, !variables.after.exists(a, a.store == b.store)
                          && variables.created.exists(a, a.path.startsWith(b.path) || b.path.startsWith(a.path))).map(b, b.store)
                        """)
                .require(
                        "size(variables.replaced) == 0",
                        ChangeErrors.REPLACES_VOLUME,
                        "'${object.metadata.name}' was not changed, because it would start without the data of ${variables.replaced.join(', ')}",
                        "replace it, deploy with --replace-volumes, or give the annotation " + Consent.REPLACE_VOLUMES
                                + " a new value in the same update");
    }

    /** Failover and storage of one zone must not come together. An application that has both can still be changed. */
    static PolicyBuilder failover() {
        return policy("statemesh-failover", CREATE, UPDATE)
                .when("has-partner", Cel.annotation("object", RegionNames.FAILOVER) + " != ''")
                .let(
                        "present",
                        Cel.annotation("oldObject", RegionNames.FAILOVER) + " == '' ? [] : " + storage("oldObject"))
                .let("added", storage("object") + ".filter(s, !(s in variables.present))")
                .require(
                        "size(variables.added) == 0",
                        ChangeErrors.SPLITS_DATA,
                        "An application with failover cannot use ${variables.added[0]}, because each zone would have different data",
                        "use it, end failover first with --no-failover, or keep the data in one store that both zones reach");
    }

    /** Returns the names of the Secrets from which an Application takes variables or files. */
    static String secrets(String object) {
        return """
                ((%s + %s).map(c, c.?env.orValue([]).filter(v, has(v.secret)).map(v, v.secret.name).join(' '))
                  + %s.map(m, m.secret.name)).join(' ').split(' ')""".formatted(
                        Cel.specList(object, "containers"),
                        Cel.specList(object, "initContainers"),
                        Cel.specList(object, "secrets"));
    }

    private static PolicyBuilder policy(String name, String... operations) {
        return new PolicyBuilder(name)
                .on(ApiGroup.GROUP, List.of("applications"), operations)
                .when("not-master", "!" + Cel.IS_MASTER);
    }

    private static String mounts(String object) {
        return """
                %s.map(v, {'store': 'the volume ' + (has(v.size) ? string(object.metadata.name) + '-' : '') + string(v.name),
                    'path': string(v.path) + '/', 'onDemand': string(has(v.size))})
                  + %s.map(s, {'store': 'the file system ' + string(s.name), 'path': string(s.path) + '/', 'onDemand': 'true'})
                """.formatted(Cel.specList(object, "volumes"), Cel.specList(object, "shared"));
    }

    private static String storage(String object) {
        return """
                (%s.map(v, 'the volume at ' + string(v.path)) + %s.map(s, 'the file system ' + string(s.name))
                  + %s.filter(s, s.matches('^(database|bucket[.][^.]+)[.][^.]+$'))
                    .map(s, s.startsWith('bucket.') ? 'a bucket of the zone' : 'the ' + s.replace('.', ' ')))
                """.formatted(Cel.specList(object, "volumes"), Cel.specList(object, "shared"), secrets(object));
    }
}
