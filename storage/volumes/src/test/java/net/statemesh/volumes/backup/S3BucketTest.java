// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes.backup;

import static net.statemesh.volumes.backup.S3TestServer.ACCESS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.cert.Certificate;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import net.statemesh.api.volume.BackupAccess;
import net.statemesh.identity.AlternativeNames;
import net.statemesh.identity.CertificateAuthority;
import net.statemesh.identity.Identity;
import net.statemesh.identity.PemFiles;
import net.statemesh.identity.Subject;
import net.statemesh.identity.Usage;
import net.statemesh.s3.S3Connection;
import net.statemesh.s3.S3Folder;
import net.statemesh.storage.wire.Json;
import net.statemesh.volumes.backup.S3TestServer.Fault;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class S3BucketTest {
    private static final byte[] CONTENT = "content".repeat(1000).getBytes(StandardCharsets.UTF_8);

    @AutoClose
    private final S3TestServer store = new S3TestServer();

    private static BackupAccess access(String token, String caBundle, boolean virtualHosted) {
        return new BackupAccess("us-east-1", "writer", "secret", "words", token, caBundle, virtualHosted);
    }

    @ParameterizedTest
    @CsvSource({
        "503, SlowDown, 100",
        "503, ServiceUnavailable, 100",
        "429, TooManyRequests, 100",
        "500, InternalError, 10"
    })
    void requestOutlastsThrottlingAndErrors(int status, String code, int seconds) throws IOException {
        store.fail(S3Connection.MAX_ATTEMPTS - 1, _ -> true, new Fault.Refuse(status, code));

        store.bucket(ACCESS).put("one", CONTENT);

        assertThat(store.objects.get("one")).isEqualTo(CONTENT);
        assertThat(store.pauses.stream().reduce(Duration.ZERO, Duration::plus))
                .isGreaterThan(Duration.ofSeconds(seconds));
    }

    @Test
    void endlessThrottlingIsNamed() {
        store.always(_ -> true, new Fault.Refuse(503, "SlowDown"));

        assertThatThrownBy(() -> store.bucket(ACCESS).get("one", 1)).hasMessageContainingAll("SlowDown", "throttling");
        assertThat(store.requests).hasSize(S3Connection.MAX_ATTEMPTS);
    }

    /** restic/restic#2382: archived objects were retried, and ended in an error that did not name the cause. */
    @ParameterizedTest
    @CsvSource({
        "403, AccessDenied, permission to read",
        "400, ExpiredToken, AWS_SESSION_TOKEN has expired",
        "403, InvalidObjectState, archived",
        "403, PathStyleDomainForbidden, --addressing-style virtual",
        "404, NoSuchBucket, create the bucket"
    })
    void permanentRefusalIsNotRetriedAndSaysWhatToDo(int status, String code, String advice) {
        store.always(_ -> true, new Fault.Refuse(status, code));

        assertThatThrownBy(() -> store.bucket(ACCESS).get("one", 1)).hasMessageContainingAll(code, advice);
        assertThat(store.requests).hasSize(1);
    }

    /** restic/restic#21890: "unexpected EOF" from the store. */
    @Test
    void responseThatBreaksOffIsRequestedAgain() throws IOException {
        store.objects.put("extents/one", CONTENT);
        S3Bucket bucket = store.bucket(ACCESS);

        store.fail(2, _ -> true, new Fault.Cut());
        assertThat(bucket.get("extents/one", 1 << 20)).hasValue(CONTENT);
        store.fail(2, _ -> true, new Fault.Cut());
        assertThat(bucket.list("extents/")).containsExactly("one");
        assertThat(store.requests).hasSize(6);
    }

    @Test
    void listingIsCompleteOrFails() throws IOException {
        IntStream.range(0, 12).forEach(i -> store.objects.put("extents/" + i, CONTENT));
        S3Bucket bucket = store.bucket(ACCESS);
        assertThat(bucket.list("extents/")).hasSize(12);

        store.always(
                _ -> true, new Fault.Respond("<ListBucketResult><IsTruncated>true</IsTruncated></ListBucketResult>"));
        assertThatThrownBy(() -> bucket.list("extents/")).hasMessageContaining("incomplete listing");
    }

    @Test
    void deletingWhatIsGoneSucceeds() throws IOException {
        store.always(_ -> true, new Fault.Refuse(404, "NoSuchKey"));

        store.bucket(ACCESS).delete("one");

        assertThat(store.requests).hasSize(1);
    }

    /** velero-io/velero#8742 and #7696: stores refused the SDK's trailing checksums. #7995: they stored the chunk framing. */
    @Test
    void uploadIsPlainAndCarriesTheSessionToken() throws IOException {
        store.bucket(access("for-an-hour", "", false)).put("one", CONTENT);

        var headers = store.requests.getFirst().headers();
        assertThat(headers.getFirst("x-amz-security-token")).isEqualTo("for-an-hour");
        assertThat(headers.keySet()).noneMatch(name -> name.matches("(?i).*(checksum|trailer|content-encoding).*"));
        assertThat(store.objects.get("one")).isEqualTo(CONTENT);
    }

    /** velero-io/velero#8739: a store that accepts only virtual-hosted requests could not be used. */
    @Test
    void virtualHostedRequestsGoToTheHostThatWasChecked() throws IOException {
        List<String> resolved = new ArrayList<>();
        List<String> contacted = new ArrayList<>();
        S3Connection network = store.anyHost(resolved, contacted);
        BackupAccess virtual = access("", "", true);
        S3Bucket bucket = new S3Bucket("http://store.test/vault/db", virtual, true, network);

        bucket.put("extents/one", CONTENT);

        assertThat(bucket.list("extents/")).containsExactly("one");
        assertThat(resolved).containsOnly("vault.store.test");
        assertThat(contacted).containsOnly("vault.store.test");
        assertThatThrownBy(() -> new S3Bucket("https://store.test/vault/db", virtual, false, network))
                .hasMessageContaining("vault.store.test has a private");
        assertThatThrownBy(() -> store.bucket(virtual)).hasMessageContaining("--addressing-style path");
    }

    @Test
    void privateCaIsTrustedOnlyIfItIsGiven() throws Exception {
        CertificateAuthority ca = authority();
        try (S3TestServer secure = new S3TestServer(tls(ca))) {
            secure.bucket(access("", PemFiles.text(List.of(ca.certificate())), false))
                    .put("one", CONTENT);
            for (String bundle : List.of("", PemFiles.text(List.of(authority().certificate())))) {
                assertThatThrownBy(
                                () -> secure.bucket(access("", bundle, false)).put("two", CONTENT))
                        .hasMessageContainingAll("not trusted", "AWS_CA_BUNDLE");
            }
            assertThat(secure.objects).containsOnlyKeys("one");
            assertThat(secure.pauses).isEmpty();
        }
    }

    @Test
    void credentialsOfEarlierReleasesAreRead() {
        String json = "{'region':'us-east-1','accessKey':'writer','secretKey':'secret','passphrase':'words'}";

        assertThat(Json.read(json.replace('\'', '"').getBytes(StandardCharsets.UTF_8), BackupAccess.class))
                .isEqualTo(ACCESS);
    }

    @ParameterizedTest
    @CsvSource({
        "192.0.2.1, true, true",
        "10.0.0.1, false, true",
        "127.0.0.1, false, true",
        "fd00::1, false, true",
        "169.254.0.1, false, false"
    })
    void privateAddressesNeedPermission(String address, boolean always, boolean whereAllowed) {
        assertThat(S3Folder.isAllowed(InetAddress.ofLiteral(address), false)).isEqualTo(always);
        assertThat(S3Folder.isAllowed(InetAddress.ofLiteral(address), true)).isEqualTo(whereAllowed);
    }

    private static CertificateAuthority authority() {
        return CertificateAuthority.create(
                "store", List.of(), Duration.ofDays(1), Clock.systemUTC(), new SecureRandom());
    }

    private static SSLContext tls(CertificateAuthority ca) throws Exception {
        Identity identity = ca.issue(
                new Subject("s3"),
                new AlternativeNames(List.of(), List.of(InetAddress.ofLiteral("127.0.0.1"))),
                Usage.SERVER,
                Duration.ofHours(1));
        KeyStore keys = KeyStore.getInstance("PKCS12");
        keys.load(null, null);
        keys.setKeyEntry("s3", identity.key(), new char[0], identity.chain().toArray(Certificate[]::new));
        KeyManagerFactory managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        managers.init(keys, new char[0]);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(managers.getKeyManagers(), null, null);
        return context;
    }
}
