// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.cel;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import net.statemesh.kube.embedded.object.Json;
import net.statemesh.kube.embedded.request.Body;
import net.statemesh.kube.embedded.status.Cause;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The language of rules: types from the schema, extension functions, errors and the cost limit. */
class ValidationRulesTest {
    private static final String PROPERTIES = """
            text: {type: string}, absent: {type: string}, empty: {type: string, nullable: true}
            , count: {type: integer}, ratio: {type: number}, port: {x-kubernetes-int-or-string: true}, share: {x-kubernetes-int-or-string: true}
            , wait: {type: string, format: duration}, since: {type: string, format: date-time}, day: {type: string, format: date}
            , blob: {type: string, format: byte}, namespace: {type: string}, x-y.z/w: {type: integer}, a__b: {type: integer}
            , numbers: {type: array, items: {type: integer}}
            , tags: {type: array, x-kubernetes-list-type: set, items: {type: string}}
            , limits: {type: object, additionalProperties: {type: integer}}
            , peers: {type: array, items: {type: object, properties: {name: {type: string}, weight: {type: integer}}}}
            """;
    private static final String OBJECT = """
            {kind: Oven, metadata: {name: big}, text: 'abc 12 d 345', empty: null, count: 3, ratio: 2, port: 80, share: 5%, wait: 1h30m,
             since: '2024-03-01T01:00:00+01:00', day: '2024-03-01', blob: aGk=, namespace: shop, x-y.z/w: 1, a__b: 2, numbers: [3, 1, 3],
             tags: [a, b], limits: {cpu: 2}, peers: [{name: a, weight: 1}, {name: b}, {name: a, weight: 1}]}""";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "self.kind == 'Oven' && self.metadata.name == 'big' && !has(self.metadata.generateName)",
                "has(self.text) && !has(self.absent) && !has(self.empty)",
                "self.ratio / 4.0 == 0.5 && self.count / 2 == 1 && self.count > 2.5",
                "type(self.port) == int && self.port == 80 && type(self.share) == string && self.share.endsWith('%') && self.port != '80'",
                "self.wait == duration('90m') && self.since == self.day && self.since + self.wait == timestamp('2024-03-01T01:30:00Z')",
                "self.blob == b'hi'",
                "self.__namespace__ == 'shop' && self.namespace == 'shop' && self.x__dash__y__dot__z__slash__w == 1 && self.a__underscores__b == 2",
                "self.tags == ['b', 'a'] && self.tags != ['a', 'c'] && self.tags[0] == 'a' && self.numbers != [1, 3, 3]",
                "self.peers[0] == self.peers[2] && self.peers[0] != self.peers[1] && self.peers[1] in self.peers",
                "self.peers.exists_one(p, !has(p.weight)) && self.peers.filter(p, p.name == 'a').map(p, p.weight) == [1, 1]",
                "self.limits.cpu == 2 && 'cpu' in self.limits && self.limits.all(k, v, k == 'cpu' && v == 2)",
                "self.?absent.orValue('none') == 'none' && self.?count.hasValue() && self.peers[1].?weight == optional.none()",
                "self.text.split(' ').join('-').upperAscii() == 'ABC-12-D-345' && self.text.indexOf('c') == 2 && '%d'.format([self.count]) == '3'",
                "self.text.matches('[0-9]+') && self.text.find('[0-9]+') == '12' && self.text.find('x') == ''",
                "self.text.findAll('[0-9]+') == ['12', '345'] && self.text.findAll('[0-9]+', 1) == ['12']",
                "!self.numbers.isSorted() && self.tags.isSorted() && self.numbers.sum() == 7 && self.numbers.min() == 1 && self.numbers.max() == 3",
                "self.numbers.indexOf(3) == 0 && self.numbers.lastIndexOf(3) == 2 && self.numbers.indexOf(9) == -1 && self.numbers.distinct().sort() == [1, 3]",
                "sets.contains(self.numbers, [1]) && sets.equivalent(self.numbers, [1, 3]) && !sets.intersects(self.tags, ['c'])",
                "isURL('https://example.org') && isURL('/path') && !isURL('example.org') && !isURL('https://a b/')",
                "[url('https://me@[::1]:80/a b?k=1&k=%32&e')].all(u, u.getScheme() == 'https' && u.getHost() == '[::1]:80' && u.getHostname() == '::1'"
                        + " && u.getPort() == '80' && u.getEscapedPath() == '/a%20b' && u.getQuery() == {'k': ['1', '2'], 'e': ['']})",
                "isQuantity('1Gi') && !isQuantity('1GB') && quantity('1000m') == quantity('1') && quantity('1Ki').isGreaterThan(quantity('1k'))",
                "quantity('1Ki').sub(24).add(quantity('1k')).asInteger() == 2000 && !quantity('500m').isInteger() && quantity('-5').sign() == -1",
                "isIP('10.0.0.1') && isIP('::1') && !isIP('10.0.0.01') && !isIP('10.1') && !isIP('::ffff:1.2.3.4') && !isIP('fe80::1%1') && !isIP('localhost')",
                "ip('::1').family() == 6 && ip('::1').isLoopback() && ip('10.0.0.1').isGlobalUnicast() && !ip.isCanonical('2001:DB8::1') && string(ip('0::1')) == '::1'",
                "cidr('10.0.0.0/8').containsIP('10.1.2.3') && !cidr('0.0.0.0/0').containsIP(ip('::1')) && !cidr('10.0.0.0/8').containsCIDR('10.0.0.0/7')",
                "!isCIDR('10.0.0.0/33') && string(cidr('10.1.2.3/16').masked()) == '10.1.0.0/16' && cidr('::1/64').prefixLength() == 64 && cidr('::1/64').ip() == ip('::1')",
                "string(self.count) == '3' && string(self.port) == '80'",
                "!format.dns1123Label().validate('web').hasValue() && format.named('labelValue').value().validate('a b').hasValue()"
            })
    void ruleHoldsAndItsNegationFails(String rule) {
        assertThat(validate(rule)).isEmpty();
        assertThat(validate("!(" + rule + ")"))
                .containsExactly("<nil>: Invalid value: \"object\": failed rule: !(" + rule + ")");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            self.absent == 'x'                       | no such key: absent
            self.limits.memory > 0                   | memory
            quantity(self.text).sign() == 1          | is not a valid quantity
            self.numbers.filter(n, n > 9).min() == 0 | min called on empty list
            """)
    void errorDuringEvaluationRefusesTheObject(String rule, String error) {
        assertThat(validate(rule)).singleElement().asString().contains(error, "evaluating rule: " + rule);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {rule: 'self.'}                             | [0].rule              | compilation failed
            {rule: 'self.colour == 1'}                  | [0].rule              | undefined field 'colour'
            {rule: 'self.count == self.text'}           | [0].rule              | no matching overload
            {rule: 'has(self.metadata.labels)'}         | [0].rule              | undefined field 'labels'
            {rule: 'self.count'}                        | [0].rule              | must evaluate to a bool
            {rule: ' '}                                 | [0].rule              | Required value
            {rule: 'true', messageExpression: '1'}      | [0].messageExpression | must evaluate to a string
            {rule: 'true', reason: Bad}                 | [0].reason            | Unsupported value
            {rule: 'true', fieldPath: .colour}          | [0].fieldPath         | must be a valid path
            {rule: 'true', fieldPath: '.numbers[0]'}    | [0].fieldPath         | must be a valid path
            {rule: 'true', optionalOldSelf: true}       | [0].optionalOldSelf   | oldSelf is not used
            """)
    void mistakeInARuleIsReportedAtItsPlace(String source, String field, String message) {
        List<Cause> causes = new ArrayList<>();
        ValidationRules.compile(schema(yaml(source)), "schema", causes);
        assertThat(causes)
                .extracting(Cause::line)
                .singleElement()
                .asString()
                .startsWith("schema.x-kubernetes-validations" + field)
                .contains(message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            message: fixed                                                  | <nil>: Invalid value: "object": fixed
            message: fixed, messageExpression: "'not ' + self.namespace"    | <nil>: Invalid value: "object": not shop
            message: fixed, messageExpression: self.absent                  | <nil>: Invalid value: "object": fixed
            messageExpression: "' '"                                        | <nil>: Invalid value: "object": failed rule: false
            message: m, reason: FieldValueForbidden, fieldPath: .text       | text: Forbidden: m
            message: m, reason: FieldValueRequired, fieldPath: ".limits['a.b']" | limits[a.b]: Required value: m
            """)
    void failureIsReportedAsTheRuleAsks(String fields, String line) {
        assertThat(validate(yaml("{rule: 'false', " + fields + "}"))).containsExactly(line);
    }

    @Test
    void expensiveRuleIsStoppedEvenWhereCelWouldAbsorbTheError() {
        String list = Collections.nCopies(100, 1).toString();
        String endless = "true";
        for (String variable : List.of("a", "b", "c", "d", "e", "f")) {
            endless = list + ".all(" + variable + ", " + endless + ")";
        }
        assertThat(validate(endless + " || true"))
                .singleElement()
                .asString()
                .contains("exceeds the cost limit of 2000000 units");
    }

    @Test
    void linearRuleOverALongListStaysWithinTheLimit() {
        ObjectNode object = Json.object();
        IntStream.range(0, 20_000).forEach(object.putArray("numbers")::add);
        JsonNode rule = Json.object().put("rule", "self.numbers.filter(n, n >= 0).size() == 20000");
        assertThat(ValidationRules.compile(schema(rule), "", new ArrayList<>()).validate(object, null))
                .isEmpty();
    }

    private static List<String> validate(String rule) {
        return validate(Json.object().put("rule", rule));
    }

    private static List<String> validate(JsonNode source) {
        List<Cause> causes = new ArrayList<>();
        ValidationRules rules = ValidationRules.compile(schema(source), "schema", causes);
        assertThat(causes).isEmpty();
        return rules.validate(yaml(OBJECT), null).stream().map(Cause::line).toList();
    }

    private static JsonNode schema(JsonNode rule) {
        ObjectNode schema = (ObjectNode) yaml("{type: object, properties: {" + PROPERTIES + "}}");
        schema.putArray(ValidationRules.KEYWORD).add(rule);
        return schema;
    }

    private static JsonNode yaml(String text) {
        return Body.yaml(("object: " + text.replace('\n', ' ')).getBytes(StandardCharsets.UTF_8))
                .path("object");
    }
}
