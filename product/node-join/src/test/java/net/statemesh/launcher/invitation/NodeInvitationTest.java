// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.invitation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import net.statemesh.join.protocol.InvitationToken;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeInvitationTest {
    private static final Invitation EARLIER = Invitations.toProd();
    private static final NodeInvitation INVITATION = new NodeInvitation(
            "prod",
            "berlin-1",
            List.of(URI.create("https://192.0.2.1:7443")),
            EARLIER.authority(),
            InvitationToken.random(),
            Instant.parse("2030-01-31T12:00:00Z"));

    @Test
    void bothFormatsAreRead() {
        assertThat(read(INVITATION.toJson())).isEqualTo(INVITATION);
        assertThat(read(InvitationJson.write(EARLIER))).isEqualTo(EARLIER);
        assertThat(INVITATION.toString()).doesNotContain(INVITATION.token().secret());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            format  | 3                   | format is 3; the accepted value is 1 or 2
            node    | "../etc"            | node is "../etc"
            servers | []                  | servers is []
            servers | ["http://a:7443"]   | the accepted value is https://HOST:PORT
            servers | ["https://a:99999"] | the accepted value is https://HOST:PORT
            token   | "truncated"         | token is missing or damaged
            labels  | {}                  | there is no field 'labels'
            """)
    void aWrongFieldIsNamedAndTheTokenIsNotShown(String field, String value, String message) throws IOException {
        ObjectMapper json = new ObjectMapper();
        ObjectNode changed = ((ObjectNode) json.readTree(INVITATION.toJson())).set(field, json.readTree(value));

        assertThatThrownBy(() -> read(changed.toString()))
                .hasMessageContaining(message)
                .hasMessageNotContaining(changed.path("token").asText());
    }

    private static ZoneInvitation read(String text) {
        return InvitationFile.readAny("-", new ByteArrayInputStream(text.getBytes(UTF_8)), List.of());
    }
}
