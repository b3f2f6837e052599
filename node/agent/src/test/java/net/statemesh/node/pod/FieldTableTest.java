// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.pod;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.node.pod.FieldTable.Rule;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class FieldTableTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    /** Types of the API that are one value in JSON. */
    private static final Set<Class<?>> VALUES = Set.of(Quantity.class, IntOrString.class);

    private static final String UNHEARD_OF = "unheard-of";

    /** Whoever updates the Kubernetes model decides here what becomes of each new field. */
    @Test
    void tableHasEveryFieldOfThePodsInTheModel() {
        Map<String, Map<String, String>> model = new LinkedHashMap<>();
        add(model, PodSpec.class);
        Map<String, Map<String, String>> table = FieldTable.RULES.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey,
                        type -> type.getValue().entrySet().stream()
                                .collect(Collectors.toMap(
                                        Map.Entry::getKey,
                                        field ->
                                                field.getValue() instanceof Rule.Fields fields ? fields.type() : ""))));
        assertThat(table).isEqualTo(model);
    }

    /** Fields by type, each with the type of its own fields if the table looks into it. */
    private static void add(Map<String, Map<String, String>> model, Class<?> type) {
        if (model.containsKey(type.getSimpleName())) {
            return;
        }
        Map<String, String> fields = new HashMap<>();
        model.put(type.getSimpleName(), fields);
        for (Field field : type.getDeclaredFields()) {
            if (Modifier.isStatic(field.getModifiers()) || field.getName().equals("additionalProperties")) {
                continue;
            }
            Optional<Class<?>> below = ofTheModel(field.getGenericType())
                    .filter(_ -> rule(type.getSimpleName(), field.getName()) instanceof Rule.Fields
                            || rule(type.getSimpleName(), field.getName()) instanceof Rule.Free);
            fields.put(field.getName(), below.map(Class::getSimpleName).orElse(""));
            below.ifPresent(next -> add(model, next));
        }
    }

    private static Rule rule(String type, String field) {
        return FieldTable.RULES.getOrDefault(type, Map.of()).getOrDefault(field, new Rule.Free());
    }

    private static Optional<Class<?>> ofTheModel(Type type) {
        return switch (type) {
            case Class<?> one
            when one.getPackage() != null && !one.isEnum() && !VALUES.contains(one) ->
                one.getPackage().equals(PodSpec.class.getPackage()) ? Optional.of(one) : Optional.empty();
            case ParameterizedType many ->
                Stream.of(many.getActualTypeArguments())
                        .flatMap(each -> ofTheModel(each).stream())
                        .findFirst();
            default -> Optional.empty();
        };
    }

    @ParameterizedTest
    @MethodSource("refusedFields")
    void fieldThatNobodyActsOnIsRefusedWithItsName(String path, JsonNode spec) {
        assertThat(FieldTable.refusal(spec)).hasValueSatisfying(refusal -> {
            assertThat(refusal.reason()).isEqualTo("FieldUnsupported");
            assertThat(refusal.message()).startsWith("spec." + path + " is ");
        });
    }

    static Stream<Arguments> refusedFields() {
        return below("PodSpec", "", List.of());
    }

    private static Stream<Arguments> below(String type, String path, List<String> fields) {
        return FieldTable.RULES.get(type).entrySet().stream().flatMap(entry -> {
            String here = path.isEmpty() ? entry.getKey() : path + "." + entry.getKey();
            List<String> all =
                    Stream.concat(fields.stream(), Stream.of(entry.getKey())).toList();
            return switch (entry.getValue()) {
                case Rule.Fields next -> below(next.type(), here, all);
                case Rule.Only _ -> Stream.of(arguments(here, spec(all)));
                case Rule.Free _, Rule.OfOthers _ -> Stream.empty();
            };
        });
    }

    private static JsonNode spec(List<String> fields) {
        ObjectNode spec = JSON.createObjectNode();
        ObjectNode at = spec;
        for (String field : fields.subList(0, fields.size() - 1)) {
            at = at.putObject(field);
        }
        at.put(fields.getLast(), UNHEARD_OF);
        return spec;
    }

    @Test
    void emptyValuesAndAcceptedOnesAreNoReasonToRefuse() throws Exception {
        assertThat(FieldTable.refusal(JSON.readTree("""
                        {"hostNetwork": false, "hostUsers": true, "runtimeClassName": "", "os": {"name": "linux"},
                         "securityContext": {"seLinuxOptions": {}, "supplementalGroupsPolicy": "Merge"},
                         "volumes": [{"name": "v", "emptyDir": {"medium": ""}}],
                         "containers": [{"name": "web", "ports": [{"hostPort": 0}], "volumeDevices": [], "resizePolicy": [{"resourceName": "cpu"}],
                                         "volumeMounts": [{"name": "v", "recursiveReadOnly": "IfPossible"}]}]}"""))).isEmpty();
    }

    @Test
    void emptyDirMayHaveOnlyTheDefaultMode() throws Exception {
        String spec = "{\"volumes\": [{\"name\": \"v\", \"emptyDir\": {\"mode\": %d}}]}";

        assertThat(FieldTable.refusal(JSON.readTree(spec.formatted(511)))).isEmpty();
        assertThat(FieldTable.refusal(JSON.readTree(spec.formatted(0))))
                .hasValueSatisfying(refusal ->
                        assertThat(refusal.message()).isEqualTo("spec.volumes[v].emptyDir.mode is 0; accepted: 511."));
    }

    @Test
    void refusalNamesTheContainerTheValueAndWhatIsAccepted() throws Exception {
        assertThat(FieldTable.refusal(JSON.readTree("""
                        {"containers": [{"name": "a"}, {"name": "web", "volumeMounts": [
                            {"name": "data", "mountPropagation": "Bidirectional"}]}]}""")))
                .hasValueSatisfying(refusal -> assertThat(refusal.message())
                        .isEqualTo("spec.containers[web].volumeMounts[data].mountPropagation is Bidirectional;"
                                + " accepted: None, HostToContainer."));
        assertThat(FieldTable.refusal(JSON.readTree("{\"hostUsers\": false}")))
                .hasValueSatisfying(
                        refusal -> assertThat(refusal.message()).isEqualTo("spec.hostUsers is false; accepted: true."));
    }
}
