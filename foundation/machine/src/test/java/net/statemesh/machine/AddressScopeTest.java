// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AddressScopeTest {
    @ParameterizedTest
    @CsvSource({
        "169.254.169.254, FORBIDDEN",
        "100.100.100.200, FORBIDDEN",
        "64:ff9b::100.100.100.200, FORBIDDEN",
        "168.63.129.16, FORBIDDEN",
        "192.0.0.192, FORBIDDEN",
        "fd00:ec2::254, FORBIDDEN",
        "fd00:ec2::23, FORBIDDEN",
        "fd20:ce::254, FORBIDDEN",
        "100.100.100.201, PRIVATE",
        "fd00::254, PRIVATE",
        "168.63.129.17, PUBLIC"
    })
    void metadataServicesAreForbiddenButTheirNeighborsAreNot(String literal, AddressScope scope) {
        assertThat(AddressScope.of(InetAddress.ofLiteral(literal))).isEqualTo(scope);
    }
}
