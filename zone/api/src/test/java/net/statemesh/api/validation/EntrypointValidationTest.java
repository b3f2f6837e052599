// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.validation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import net.statemesh.api.EdgeSettings;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.ContainerSpec;
import net.statemesh.api.application.Entrypoint;
import net.statemesh.api.application.PortSpec;
import net.statemesh.api.route.AddressRange;
import net.statemesh.api.route.RulesJson;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EntrypointValidationTest {
    private static final ZoneSettings ZONE = new ZoneSettings(
            "z", "example.net", 443, 80, "", "", "", EdgeSettings.from(Map.of("udpPorts", "20000-20009")));

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {allowFrom: ['10.1']}                                   | allowFrom is '10.1'
            {allowFrom: ['10.0.0.0/33']}                            | a range such as
            {allowFrom: ['office.example']}                         | a range such as
            {basicAuth: ['ann:secret']}                             | basicAuth[0] is '…': the accepted value is a line of htpasswd -nB
            {clientAuthority: 'none'}                               | certificates in PEM form
            {requestHeaders: {set: {x: 'a\\r\\nb: c'}}}             | one line of ASCII
            {requestHeaders: {set: {Content_Length: '1'}}}          | neither frames the message
            {requestHeaders: {remove: ['Host']}}                    | neither frames the message
            {responseHeaders: {add: {'a b': 'c'}}}                  | the name of a header
            {cors: {origins: ['https://a.example/']}}               | without a path
            {cors: {origins: ['*'], credentials: true}}             | named origins
            {cors: {origins: ['*'], methods: ['GET, PUT']}}         | one name of a method
            {redirect: {to: '//elsewhere.example'}}                 | https://HOST/PATH or /PATH
            {redirect: {to: '/new', status: 200}}                   | 301, 302
            {rewritePath: '/a b'}                                   | a path in ASCII
            {pages: {'200': 'fine'}}                                | a status from 400
            {limits: {perSecond: 0}}                                | 1 to 1000000
            {limits: {perSecond: 1, perMinute: 5}}                  | one of perSecond and perMinute
            {limits: {burst: 5}}                                    | a burst together with
            {maxAmplification: 5}                                   | works with the protocol HTTP
            """)
    void ruleIsRefusedWithWhatIsAccepted(String rules, String words) {
        assertThat(complaints(Entrypoint.toPort(80).withRules(RulesJson.read(rules))))
                .singleElement()
                .asString()
                .startsWith("spec.entrypoints[0].rules")
                .contains(words);
    }

    @Test
    void misspeltRuleIsNotTakenForNone() {
        assertThatThrownBy(() -> RulesJson.read("{basicauth: []}")).hasMessage("there is no rule 'basicauth'");
        assertThatThrownBy(() -> RulesJson.read("{cors: {origin: []}}")).hasMessage("there is no rule 'origin'");
    }

    @Test
    void nameServesHttpOrOneTcpPortAndUdpBeside() {
        Entrypoint tcp = of(null, Entrypoint.Protocol.TCP);

        assertThat(complaints(tcp, of(null, Entrypoint.Protocol.UDP))).isEmpty();
        assertThat(complaints(Entrypoint.toPort(80), of("db.z.example.net", Entrypoint.Protocol.TCP)))
                .isEmpty();
        assertThat(complaints(tcp, Entrypoint.toPort(80)))
                .singleElement()
                .asString()
                .contains("a host of its own");
        assertThat(complaints(of(null, Entrypoint.Protocol.UDP), of(null, Entrypoint.Protocol.UDP)))
                .singleElement()
                .asString()
                .contains("no other entrypoint has for UDP");
    }

    @Test
    void rawTcpNeedsTcpPortsAndTakesNoHost() {
        assertThat(complaints(
                        Entrypoint.toPort(80), of(null, Entrypoint.Protocol.UDP), of(null, Entrypoint.Protocol.RAWTCP)))
                .singleElement()
                .asString()
                .contains("'RawTCP'", "no TCP ports", "--tcp-ports");
        assertThat(complaints(of("db.z.example.net", Entrypoint.Protocol.RAWTCP)))
                .anyMatch(sentence -> sentence.contains("RawTCP is routed by port"));
    }

    @Test
    void guardThatTheProtocolCannotKeepIsRefused() {
        assertThat(complaints(
                        of(null, Entrypoint.Protocol.PASSTHROUGH).withRules(RulesJson.read("{maintenance: true}"))))
                .containsExactly(
                        "spec.entrypoints[0].rules is 'maintenance': the accepted value is a rule that works with the protocol Passthrough");
    }

    @ParameterizedTest
    @CsvSource({
        "192.0.2.0/25, 192.0.2.127, true",
        "192.0.2.0/25, 192.0.2.128, false",
        "192.0.2.7, 192.0.2.7, true",
        "192.0.2.7, 192.0.2.6, false",
        "0.0.0.0/0, 203.0.113.1, true",
        "0.0.0.0/0, ::1, false",
        "192.0.2.0/24, ::ffff:192.0.2.1, true",
        "2001:db8::/32, 2001:db8:1::1, true",
        "2001:db8::/32, 2001:db9::1, false"
    })
    void rangeHasItsAddresses(String range, String address, boolean has) {
        assertThat(AddressRange.anyHas(AddressRange.of(List.of(range)), InetAddress.ofLiteral(address)))
                .isEqualTo(has);
    }

    private static Entrypoint of(@Nullable String host, Entrypoint.Protocol protocol) {
        return new Entrypoint(host, "/", Entrypoint.PathType.PREFIX, 80, protocol, null, null);
    }

    private static List<String> complaints(Entrypoint... entrypoints) {
        ContainerSpec container = ContainerSpec.of("main", "image")
                .withPorts(List.of(PortSpec.tcp(80), new PortSpec(null, 80, PortSpec.Protocol.UDP)));
        ApplicationSpec spec =
                ApplicationSpec.of(container).entrypoints(List.of(entrypoints)).build();
        return ApplicationValidation.check("shop", spec, ZONE, HostOwners.UNKNOWN).stream()
                .map(Violation::sentence)
                .toList();
    }
}
