// SPDX-License-Identifier: Apache-2.0
package net.statemesh.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import net.statemesh.s3.ScriptedStore.Request;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ObjectRequestTest {
    @AutoClose
    private final ScriptedStore store = new ScriptedStore();

    @AutoClose
    private S3Folder folder;

    @BeforeEach
    void openFolder() throws IOException {
        folder = new TestConnection()
                .open(store, new S3Access("eu-west-1", "writer", "secret-key", "token", null, false));
    }

    @Test
    void uploadIsSignedAndHasNoChunkFramingOrChecksum() throws IOException {
        folder.put("a b+ü", "content".getBytes(UTF_8));

        Request request = store.requests.getFirst();
        assertThat(request.method()).isEqualTo("PUT");
        assertThat(request.uri()).hasToString("/vault/db/a%20b%2B%C3%BC");
        assertThat(request.body()).isEqualTo("content");
        assertThat(request.headers().getFirst("Authorization")).contains("Credential=writer/", "/eu-west-1/s3/");
        assertThat(request.headers().getFirst("X-Amz-Security-Token")).isEqualTo("token");
        assertThat(request.headers().keySet()).noneMatch(name -> name.matches("(?i).*(checksum|trailer|encoding).*"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void readStopsAtItsLimit(boolean isChunked) throws IOException {
        store.respond(exchange -> {
            exchange.sendResponseHeaders(200, isChunked ? 0 : "content".length());
            exchange.getResponseBody().write("content".getBytes(UTF_8));
        });

        assertThat(folder.get("one", 3)).hasValue("con".getBytes(UTF_8));
        assertThat(folder.get("one", 100)).hasValue("content".getBytes(UTF_8));
    }

    @Test
    void rangeIsReadOnlyFromTheExpectedVersion() throws IOException {
        store.respond(
                exchange -> ScriptedStore.send(exchange, 206, "ten"), ScriptedStore.error(412, "PreconditionFailed"));

        assertThat(folder.get("one", 3, 3, "\"v1\"")).hasValue("ten".getBytes(UTF_8));
        assertThat(store.requests.getFirst().headers().getFirst("Range")).isEqualTo("bytes=3-5");
        assertThat(store.requests.getFirst().headers().getFirst("If-Match")).isEqualTo("\"v1\"");
        assertThatThrownBy(() -> folder.get("one", 3, 3, "\"v1\""))
                .isInstanceOfSatisfying(
                        S3Failure.class, e -> assertThat(e.status()).isEqualTo(412));
    }

    @Test
    void missingObjectReadsAsEmptyAndCanBeDeleted() throws IOException {
        store.respond(ScriptedStore.error(404, "NoSuchKey"));

        assertThat(folder.get("one", 1)).isEmpty();
        folder.delete("one");

        assertThat(store.requests).extracting(Request::method).containsExactly("GET", "DELETE");
    }
}
