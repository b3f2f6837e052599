// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import net.statemesh.api.application.Entrypoint;
import net.statemesh.api.route.RulesJson;
import net.statemesh.ingress.route.Handling;
import org.bouncycastle.crypto.generators.OpenBSDBCrypt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A guard on one host holds for requests that reach the same backend through another. */
@Timeout(60)
class RouterInheritedGuardsTest extends RoutedTest {
    private static final String ANN =
            "ann:" + OpenBSDBCrypt.generate("2y", "open sesame".toCharArray(), new byte[16], 4);
    private static final String LOGIN = "Authorization: Basic "
            + Base64.getEncoder().encodeToString("ann:open sesame".getBytes(StandardCharsets.UTF_8));

    private RawClient connectToShopWith(String rules) {
        int port = fixture.backend(Backend.echoing()).port();
        fixture.serve(
                RouterFixture.claim(RouterFixture.SHOP, "/", ruled(rules), port),
                RouterFixture.claim("staff.example", "/admin", ruled("{basicAuth: ['" + ANN + "']}"), port));
        return fixture.connect();
    }

    private static Handling ruled(String rules) {
        return Handling.of(Entrypoint.Protocol.HTTP, null, RulesJson.read(rules));
    }

    @Test
    void passwordIsInheritedOnItsPathAndOwnRulesStay() {
        RawClient client = connectToShopWith("{requestHeaders: {set: {'X-Own': 'kept'}}}");

        assertThat(client.ask("GET", "/").status()).isEqualTo(200);
        assertThat(client.ask("GET", "/%41dmin").status()).isEqualTo(401);
        assertThat(client.ask("GET", "/admin/users", LOGIN).body())
                .contains("/admin/users", "X-Forwarded-User: ann", "X-Own: kept");
    }

    @Test
    void rightPasswordDoesNotAdmitAnUnlistedAddress() {
        int port = fixture.backend(Backend.echoing()).port();
        fixture.serve(
                RouterFixture.claim(RouterFixture.SHOP, "/", ruled("{allowFrom: ['203.0.113.0/24']}"), port),
                RouterFixture.claim(RouterFixture.SHOP, "/admin", ruled("{basicAuth: ['" + ANN + "']}"), port));

        assertThat(fixture.connect().ask("GET", "/admin/", LOGIN).status()).isEqualTo(403);
    }

    @Test
    void publicRouteStaysOpen() {
        assertThat(connectToShopWith("{public: true}").ask("GET", "/admin").status())
                .isEqualTo(200);
    }
}
