// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.invitation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import net.statemesh.api.error.StateMeshException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InvitationFileTest {
    private static final Invitation PROD = Invitations.toProd();
    private static final String TEXT = InvitationJson.write(PROD);

    @Test
    void comesBackAsItWasWrittenAlsoByWayOfWindowsAndMail() {
        assertThat(read(TEXT)).isEqualTo(PROD);
        assertThat(read(TEXT.replace("-31T12", "-31 12"))).isEqualTo(PROD);
        assertThat(read("\uFEFF" + TEXT.replace("\n  ", "\r\n\u00A0\u00A0"))).isEqualTo(PROD);
        assertThat(InvitationJson.read(TEXT.getBytes(StandardCharsets.UTF_16))).isEqualTo(PROD);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            format         | 2                        | format is 2; the accepted value is 1
            zone           | null                     | zone is missing
            zone           | "Prod"                   | zone is "Prod"
            agent          | "docker"                 | the accepted value is kubelet or k3s
            apiServer      | "http://api.example.net" | the accepted value is https://
            apiServer      | "api"                    | the accepted value is https://
            authority      | "none"                   | the accepted value is a certificate
            expires        | "tomorrow"               | expires is "tomorrow"
            rpc            | []                       | one URL or more
            rpc            | ["ws://example.net"]     | rpc is "ws://example.net"
            registry       | "../../etc"              | registry is "../../etc"
            labels         | {"a": "b --v=9"}         | labels.a is "b --v=9"
            labels         | {"kubernetes.io/a": "b"} | a kubelet may give itself
            clusterDns     | ["10.1"]                 | the accepted value is an IP address
            signedKubelets | "yes"                    | true or false
            lables         | {}                       | there is no field 'lables'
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
                TEXT.replace("abcdef.", "abcde."),
                TEXT.replace("\"abcdef.", "x"),
                TEXT + TEXT,
                " ".repeat(1 << 20) + TEXT));
        for (int length = 0; length < TEXT.length(); length++) {
            damaged.add(TEXT.substring(0, length));
        }
        for (String text : damaged) {
            assertThatThrownBy(() -> read(text))
                    .isInstanceOf(StateMeshException.class)
                    .hasNoCause()
                    .hasMessageNotContaining(Invitations.SECRET);
        }
        assertThatThrownBy(() -> InvitationFile.read(TEXT, InputStream.nullInputStream(), List.of()))
                .hasMessageContaining("the invitation itself")
                .hasMessageNotContaining(Invitations.SECRET);
        assertThat(PROD.toString()).doesNotContain(Invitations.SECRET);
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

    private static Invitation read(String text) {
        return InvitationFile.read("-", new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)), List.of());
    }
}
