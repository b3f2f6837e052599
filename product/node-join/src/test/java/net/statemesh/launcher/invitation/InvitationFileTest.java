// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.invitation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.identity.CertificateAuthority;
import net.statemesh.identity.PemFiles;
import net.statemesh.join.protocol.InvitationToken;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InvitationFileTest {
    private static final NodeInvitation PROD = new NodeInvitation(
            "prod",
            "berlin-1",
            List.of(URI.create("https://192.0.2.1:7443")),
            new ClusterAuthority(PemFiles.text(CertificateAuthority.create(
                            "cluster", List.of(), Duration.ofDays(1), Clock.systemUTC(), new SecureRandom())
                    .identity()
                    .chain())),
            InvitationToken.random(),
            Instant.parse("2030-01-31T12:00:00Z"));
    private static final String TEXT = PROD.toJson();
    private static final String SECRET = PROD.token().secret();

    @Test
    void invitationToAnExistingClusterIsRefusedAndPointsToZoneCreate() {
        assertThatThrownBy(() -> read("{\"format\": 1, \"zone\": \"prod\", \"agent\": \"kubelet\"}"))
                .isInstanceOfSatisfying(StateMeshException.class, e -> {
                    assertThat(e.code()).isEqualTo(InvitationErrors.NO_INVITATIONS);
                    assertThat(e.next()).anyMatch(step -> step.endsWith("statemesh zone create"));
                });
    }

    @Test
    void comesBackAsItWasWrittenAlsoByWayOfWindowsAndMail() {
        assertThat(read(TEXT)).isEqualTo(PROD);
        assertThat(read(TEXT.replace("-31T12", "-31 12"))).isEqualTo(PROD);
        assertThat(read("\uFEFF" + TEXT.replace("\n  ", "\r\n\u00A0\u00A0"))).isEqualTo(PROD);
        assertThat(InvitationJson.read(TEXT.getBytes(StandardCharsets.UTF_16))).isEqualTo(PROD);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            format    | 3                   | format is 3; the accepted value is 2
            zone      | null                | zone is missing
            zone      | "Prod"              | zone is "Prod"
            node      | "../etc"            | node is "../etc"
            servers   | []                  | servers is []
            servers   | ["http://a:7443"]   | the accepted value is https://HOST:PORT
            servers   | ["https://a:99999"] | the accepted value is https://HOST:PORT
            authority | "none"              | the accepted value is a certificate
            token     | "truncated"         | token is missing or damaged
            expires   | "tomorrow"          | expires is "tomorrow"
            edge      | "yes"               | true or false
            labels    | {}                  | there is no field 'labels'
            """)
    void wrongFieldIsNamed(String field, String value, String said) throws IOException {
        JsonMapper json = new JsonMapper();
        String changed = ((ObjectNode) json.readTree(TEXT))
                .set(field, json.readTree(value))
                .toString();
        assertThatThrownBy(() -> read(changed))
                .isInstanceOf(StateMeshException.class)
                .hasMessageContaining(said);
    }

    @Test
    void everyCutIsRefusedAndNothingShowsTheSecret() {
        List<String> damaged = new ArrayList<>(List.of(
                TEXT.replace(SECRET, SECRET + "0"),
                TEXT.replace("\"" + SECRET, "x" + SECRET),
                TEXT + TEXT,
                " ".repeat(1 << 20) + TEXT));
        for (int length = 0; length < TEXT.length(); length++) {
            damaged.add(TEXT.substring(0, length));
        }
        for (String text : damaged) {
            assertThatThrownBy(() -> read(text))
                    .isInstanceOf(StateMeshException.class)
                    .hasNoCause()
                    .hasMessageNotContaining(SECRET);
        }
        assertThatThrownBy(() -> InvitationFile.read(TEXT, InputStream.nullInputStream(), List.of()))
                .hasMessageContaining("the invitation itself")
                .hasMessageNotContaining(SECRET);
        assertThat(PROD.toString()).doesNotContain(SECRET);
    }

    @Test
    void nameOfAZoneFindsItsInvitationOrSaysWhereItWasLookedFor(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("prod.invitation"), TEXT);
        assertThat(InvitationFile.read("prod", InputStream.nullInputStream(), List.of(folder)))
                .isEqualTo(PROD);
        assertThatThrownBy(() -> InvitationFile.read("other", InputStream.nullInputStream(), List.of(folder)))
                .isInstanceOfSatisfying(
                        StateMeshException.class,
                        e -> assertThat(e.evidence()).contains("no file " + folder.resolve("other.invitation")));
    }

    private static NodeInvitation read(String text) {
        return InvitationFile.read("-", new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)), List.of());
    }
}
