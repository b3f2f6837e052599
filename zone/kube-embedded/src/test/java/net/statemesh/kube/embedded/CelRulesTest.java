// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** CEL rules of a CustomResourceDefinition as clients meet them. */
class CelRulesTest {
    private static final String DEFINITIONS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
    private static final String OVENS = "/apis/test.example.com/v1/namespaces/default/ovens";
    private static final String SPEC = """
            {type: object, x-kubernetes-validations: [{rule: 'has(self.gas) != has(self.wood)', message: name one fuel}], properties: {
              gas: {type: string, x-kubernetes-validations: [{rule: self == oldSelf, message: gas is immutable}]},
              wood: {type: string},
              heat: {type: integer, x-kubernetes-validations: [
                {rule: 'self <= oldSelf.orValue(0) + 100', optionalOldSelf: true, message: heats too fast}]},
              header: {type: string, pattern: '^[!-~]+([ ]?[!-~]+)*$'},
              address: {type: string, anyOf: [{format: ipv4}, {format: ipv6}]},
              racks: {type: array, x-kubernetes-list-type: map, x-kubernetes-list-map-keys: [name], items: {
                type: object, properties: {name: {type: string}, size: {type: integer}},
                x-kubernetes-validations: [{rule: self.size >= oldSelf.size, message: racks only grow}]}}}}""";

    @TempDir
    static Path folder;

    private static TestZone zone;

    @BeforeAll
    static void start() {
        zone = TestZone.start(folder);
        assertThat(zone.post(DEFINITIONS, definition("Oven", SPEC)).code()).isEqualTo(201);
        zone.restart();
    }

    @AfterAll
    static void stop() {
        zone.close();
    }

    @Test
    void rulesOfAStoredDefinitionHoldOnCreateUpdateAndDryRun() {
        assertThat(errors(create("both", "{gas: a, wood: b}")))
                .containsExactly("spec: Invalid value: \"object\": name one fuel");
        assertThat(zone.post(OVENS + "?dryRun=All", object("Oven", "none", "{}"))
                        .code())
                .isEqualTo(422);
        assertThat(create("one", "{wood: b}").code()).isEqualTo(201);
        assertThat(zone.merge(OVENS + "/one", "{'spec':{'gas':'a'}}").message()).contains("name one fuel");
    }

    @Test
    void transitionRuleNeedsAnOldAndANewValue() {
        create("fuel", "{wood: oak}");
        assertThat(zone.merge(OVENS + "/fuel", "{'spec':{'wood':null,'gas':'a'}}")
                        .code())
                .isEqualTo(200);
        assertThat(errors(zone.merge(OVENS + "/fuel", "{'spec':{'gas':'b'}}")))
                .containsExactly("spec.gas: Invalid value: \"string\": gas is immutable");
    }

    @Test
    void optionalOldSelfAlsoRunsOnCreate() {
        assertThat(create("hot", "{gas: a, heat: 200}").message()).contains("heats too fast");
        assertThat(create("hot", "{gas: a, heat: 100}").code()).isEqualTo(201);
        assertThat(zone.merge(OVENS + "/hot", "{'spec':{'heat':200}}").code()).isEqualTo(200);
    }

    @Test
    void itemsOfAMapListAreMatchedByKey() {
        create("racks", "{gas: a, racks: [{name: low, size: 1}, {name: top, size: 5}]}");
        assertThat(
                        errors(
                                zone.merge(
                                        OVENS + "/racks",
                                        "{'spec':{'racks':[{'name':'top','size':4},{'name':'new','size':0},{'name':'low','size':1}]}}")))
                .containsExactly("spec.racks[0]: Invalid value: \"object\": racks only grow");
    }

    @Test
    void rulesWaitUntilTheTypesAreRight() {
        assertThat(create("typed", "{gas: a, heat: high}").message())
                .contains("must be of type integer", "some validation rules were not checked");
    }

    @Test
    void ruleThatComesLaterOnlyHoldsForValuesThatChange() {
        String kilns = OVENS.replace("ovens", "kilns");
        String spec = "{type: object, properties: {note: {type: string}, heat: {type: integer%s}}}";
        zone.post(DEFINITIONS, definition("Kiln", spec.formatted("")));
        zone.post(kilns, object("Kiln", "old", "{heat: 900}"));
        assertThat(zone.patch(
                                DEFINITIONS + "/kilns.test.example.com",
                                "application/merge-patch+json",
                                definition("Kiln", spec.formatted(", x-kubernetes-validations: [{rule: self < 500}]")))
                        .code())
                .isEqualTo(200);
        assertThat(zone.merge(kilns + "/old", "{'spec':{'note':'kept'}}").code())
                .isEqualTo(200);
        assertThat(zone.merge(kilns + "/old", "{'spec':{'heat':800}}").message())
                .contains("failed rule: self < 500");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {type: object, x-kubernetes-validations: [{rule: has(self.gas)}]}                          | undefined field 'gas'
            {type: array, items: {type: string, x-kubernetes-validations: [{rule: self == oldSelf}]}}  | uncorrelatable
            {type: string, allOf: [{x-kubernetes-validations: [{rule: 'false'}]}]}                     | must not be used inside allOf
            """)
    void ruleThatCouldNotBeEnforcedRefusesTheDefinition(String spec, String message) {
        assertThat(errors(zone.post(DEFINITIONS, definition("Grill", spec))))
                .singleElement()
                .asString()
                .startsWith("spec.versions[0].schema.openAPIV3Schema.properties[spec]")
                .contains(message);
        assertThat(zone.get(DEFINITIONS + "/grills.test.example.com").code()).isEqualTo(404);
    }

    /** A backtracking engine would not finish this match. */
    @Test
    void patternsAndAddressFormatsAreChecked() {
        assertThat(create("header", "{gas: a, header: '" + "a".repeat(4000) + " '}")
                        .message())
                .contains("should match");
        assertThat(create("address", "{gas: a, address: 1.2.3.256}").message()).contains("anyOf");
        assertThat(create("address", "{gas: a, address: '2001:db8::1'}").code()).isEqualTo(201);
    }

    private static List<String> errors(TestZone.Answer response) {
        return response.body()
                .at("/details/causes")
                .valueStream()
                .map(cause -> cause.path("field").asText() + ": "
                        + cause.path("message").asText())
                .toList();
    }

    private static TestZone.Answer create(String name, String spec) {
        return zone.post(OVENS, object("Oven", name, spec));
    }

    private static String object(String kind, String name, String spec) {
        return Manifests.yaml("{apiVersion: test.example.com/v1, kind: %s, metadata: {name: %s}, spec: %s}"
                        .formatted(kind, name, spec))
                .toString();
    }

    private static String definition(String kind, String spec) {
        return Manifests.yaml("""
                {metadata: {name: %1$ss.test.example.com}, spec: {group: test.example.com, scope: Namespaced, names: {plural: %1$ss, kind: %2$s},
                 versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {spec: %3$s}}}}]}}""".formatted(kind.toLowerCase(Locale.ROOT), kind, spec))
                .toString();
    }
}
