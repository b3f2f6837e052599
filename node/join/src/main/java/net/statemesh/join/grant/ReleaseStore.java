// SPDX-License-Identifier: Apache-2.0
package net.statemesh.join.grant;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import net.statemesh.api.SystemNames;
import net.statemesh.join.grant.MachineRelease.Role;
import net.statemesh.join.grant.MachineRelease.Versions;

/** The ConfigMaps {@code release.NAME}. Machines of release 5662684c have none. */
public record ReleaseStore(KubernetesClient client) {
    private static final String ROLE_LABEL = "grant.statemesh.net/release-of";
    private static final String PREFIX = "release.";

    public List<MachineRelease> all() {
        return list(ROLE_LABEL);
    }

    /** Returns one record for each present control machine, in the order of their names. */
    public List<MachineRelease> controlMachines() {
        Map<String, MachineRelease> members = new TreeMap<>();
        client.configMaps()
                .inNamespace(SystemNames.NAMESPACE)
                .withName("control-machines")
                .require()
                .getData()
                .keySet()
                .forEach(name -> members.put(name, MachineRelease.unknown(name, Role.CONTROL)));
        list(ROLE_LABEL + "=" + Role.CONTROL).forEach(record -> members.replace(record.name(), record));
        return List.copyOf(members.values());
    }

    /** Returns the named machines that have never reported a release. Unvouched nodes are too new to count. */
    public List<String> withoutRecord(Collection<String> names) {
        Set<String> missing = new TreeSet<>(names);
        all().stream()
                .filter(record ->
                        record.role() != Role.CONTROL || !record.versions().equals(Versions.UNKNOWN))
                .forEach(record -> missing.remove(record.name()));
        return missing.stream().filter(new GrantStore(client)::isVouched).toList();
    }

    public MachineRelease change(String name, Role role, UnaryOperator<MachineRelease> change) {
        return new StoredRecord<>(client, PREFIX + name, MachineRelease.class, Map.of(ROLE_LABEL, role.name()))
                .change(present -> Optional.of(change.apply(present.filter(record -> record.role() == role)
                        .orElseGet(() -> MachineRelease.unknown(name, role)))))
                .orElseThrow();
    }

    void remove(String name) {
        client.configMaps()
                .inNamespace(GrantRoles.NAMESPACE)
                .withName(PREFIX + name)
                .delete();
    }

    private List<MachineRelease> list(String selector) {
        return client
                .configMaps()
                .inNamespace(GrantRoles.NAMESPACE)
                .withLabelSelector(selector)
                .list()
                .getItems()
                .stream()
                .map(stored -> StoredRecord.parse(stored, MachineRelease.class))
                .toList();
    }
}
