// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Comparator;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.SystemNames;
import org.jspecify.annotations.Nullable;

/** The ConfigMap {@code statemesh-system/control-machines}, which has one JSON value for each control machine. */
public final class ControlMembers {
    public static final String CONFIG_MAP = "control-machines";

    private ControlMembers() {}

    /** Returns the machines in the order of their numbers. */
    public static List<ControlMember> read(KubernetesClient client) {
        return parse(client, find(client));
    }

    /** Replaces the list. The API server rejects the write if the list has changed since it was read. */
    static List<ControlMember> update(KubernetesClient client, UnaryOperator<List<ControlMember>> change) {
        ConfigMap present = find(client);
        List<ControlMember> members = change.apply(parse(client, present));
        ConfigMap next = new ConfigMapBuilder()
                .withNewMetadata()
                .withNamespace(SystemNames.NAMESPACE)
                .withName(CONFIG_MAP)
                .withResourceVersion(
                        present == null ? null : present.getMetadata().getResourceVersion())
                .endMetadata()
                .withData(members.stream()
                        .collect(Collectors.toMap(ControlMember::name, client.getKubernetesSerialization()::asJson)))
                .build();
        return parse(
                client,
                present == null
                        ? client.resource(next).create()
                        : client.resource(next).update());
    }

    private static @Nullable ConfigMap find(KubernetesClient client) {
        return client.configMaps()
                .inNamespace(SystemNames.NAMESPACE)
                .withName(CONFIG_MAP)
                .get();
    }

    private static List<ControlMember> parse(KubernetesClient client, @Nullable ConfigMap map) {
        return Stream.ofNullable(map)
                .flatMap(found -> found.getData().values().stream())
                .map(json -> client.getKubernetesSerialization().unmarshal(json, ControlMember.class))
                .sorted(Comparator.comparingInt(ControlMember::number))
                .toList();
    }
}
