// SPDX-License-Identifier: Apache-2.0
package net.statemesh.s3;

import static net.statemesh.s3.TestConnection.ACCESS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import net.statemesh.s3.ScriptedStore.Response;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class S3FailureTest {
    @AutoClose
    private final ScriptedStore store = new ScriptedStore();

    @ParameterizedTest
    @CsvSource({
        "404, NoSuchBucket, create the bucket 'vault'",
        "403, InvalidAccessKeyId, a temporary key also needs AWS_SESSION_TOKEN",
        "403, SignatureDoesNotMatch, set the AWS_SECRET_ACCESS_KEY",
        "400, ExpiredToken, AWS_SESSION_TOKEN has expired",
        "400, InvalidToken, AWS_SESSION_TOKEN has expired",
        "403, InvalidTokenId, AWS_SESSION_TOKEN has expired",
        "400, TokenRefreshRequired, AWS_SESSION_TOKEN has expired",
        "400, AuthorizationHeaderMalformed, set AWS_REGION",
        "400, AuthorizationQueryParametersError, set AWS_REGION",
        "301, PermanentRedirect, use the host of that region",
        "403, SecondLevelDomainForbidden, add --addressing-style virtual",
        "403, PathStyleDomainForbidden, add --addressing-style virtual",
        "403, VirtualHostDomainRequired, add --addressing-style virtual",
        "403, InvalidObjectState, the object is archived",
        "403, RequestTimeTooSkewed, correct the clock",
        "403, AccessDenied, needs permission to read",
        "507, QuotaExceeded, with free space"
    })
    void permanentRefusalIsNotRetriedAndSaysWhatToDo(int status, String code, String advice) throws IOException {
        S3Failure failure = failedRead(ACCESS, ScriptedStore.error(status, code));

        assertThat(failure).hasMessageContainingAll(store.url() + " refused to read one (" + code + ")", advice);
        assertThat(failure.status()).isEqualTo(status);
        assertThat(failure.isTransient()).isFalse();
        assertThat(store.requests).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({
        "AccessDenied, Forbidden: No such key: writer, a temporary key also needs",
        "AccessDenied, Forbidden: Invalid signature, set the AWS_SECRET_ACCESS_KEY",
        "AuthorizationHeaderMalformed, the region is wrong; expecting 'us-west-2', which is us-west-2",
        "AuthorizationHeaderMalformed, expected: 20260110/garage/s3/aws4_request, which is garage"
    })
    @Tag("slow")
    void messageOfTheStoreRefinesTheAdviceButIsNotShown(String code, String message, String advice) throws IOException {
        assertThat(failedRead(ACCESS, ScriptedStore.error(400, code, message)))
                .hasMessageContaining(advice)
                .hasMessageNotContaining(message);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "<html><body>internal page</body></html>",
                "internal page",
                "<Error><Code>internal page</Code></Error>"
            })
    void responseOfAnotherKindOfServerIsReportedByItsStatusAlone(String body) throws IOException {
        assertThat(failedRead(ACCESS, exchange -> ScriptedStore.send(exchange, 404, body)))
                .hasMessageContainingAll("(HTTP 404)", "check that the URL names an S3 bucket")
                .hasMessageNotContainingAny("internal page", "AWS_SESSION_TOKEN");
    }

    @Test
    void swappedKeysAreSuspectedWithoutPrintingThem() throws IOException {
        S3Access swapped = new S3Access("eu-west-1", "secret/key", "writer");

        assertThat(failedRead(swapped, ScriptedStore.error(400, "AuthorizationHeaderMalformed")))
                .hasMessageContaining("may be swapped")
                .hasMessageNotContaining("secret/key");
    }

    @Test
    void unknownRefusalSuspectsTheSessionTokenWithoutPrintingSecrets() throws IOException {
        S3Access temporary = new S3Access("eu-west-1", "writer", "secret-key", "secret-token", "", false);

        assertThat(failedRead(temporary, ScriptedStore.error(400, "InvalidArgument")))
                .hasMessageContaining("does not support AWS_SESSION_TOKEN")
                .hasMessageNotContaining("secret-");
        assertThat(temporary.toString()).doesNotContain("secret-");
    }

    @Test
    void refusalNamesTheOperation() throws IOException {
        store.respond(ScriptedStore.error(403, "AccessDenied"));

        try (S3Folder folder = new TestConnection().open(store, ACCESS)) {
            assertThatThrownBy(() -> folder.put("one", new byte[1])).hasMessageContaining("refused to write one");
            assertThatThrownBy(() -> folder.delete("one")).hasMessageContaining("refused to delete one");
            assertThatThrownBy(() -> folder.list("", false, _ -> true))
                    .hasMessageContaining("refused to list the folder");
        }
    }

    private S3Failure failedRead(S3Access access, Response response) throws IOException {
        store.respond(response);
        try (S3Folder folder = new TestConnection().open(store, access)) {
            return catchThrowableOfType(S3Failure.class, () -> folder.get("one", 1));
        }
    }
}
