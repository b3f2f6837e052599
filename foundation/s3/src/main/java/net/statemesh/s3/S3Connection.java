// SPDX-License-Identifier: Apache-2.0
package net.statemesh.s3;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.TrustManager;
import net.statemesh.machine.Tls;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.exception.AbortedException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.retries.StandardRetryStrategy;
import software.amazon.awssdk.retries.api.BackoffStrategy;
import software.amazon.awssdk.retries.api.RetryStrategy;
import software.amazon.awssdk.services.s3.S3Client;

/**
 * How a store is reached: name resolution, TLS, credentials and retries. Subclasses override the network and the
 * retries.
 */
public class S3Connection {
    /** With the pauses below, a request outlasts about 15 seconds of errors, or 3 minutes of throttling. */
    public static final int MAX_ATTEMPTS = 12;

    private static final Duration REQUEST_TIMEOUT = Duration.ofMinutes(10);
    private static final Duration SILENCE_TIMEOUT = Duration.ofMinutes(1);
    private static final Set<Integer> THROTTLED = Set.of(429, 503);
    private static final Set<Integer> TRANSIENT = Set.of(408, 500, 502, 504);

    protected int maxAttempts() {
        return MAX_ATTEMPTS;
    }

    protected InetAddress[] resolve(String host) throws UnknownHostException {
        return InetAddress.getAllByName(host);
    }

    protected SdkHttpClient build(UrlConnectionHttpClient.Builder http) {
        return http.build();
    }

    protected BackoffStrategy backoff(boolean isThrottled) {
        return isThrottled
                ? BackoffStrategy.exponentialDelayHalfJitter(Duration.ofSeconds(1), Duration.ofSeconds(30))
                : BackoffStrategy.exponentialDelayHalfJitter(Duration.ofMillis(100), Duration.ofSeconds(3));
    }

    final S3Client client(URI endpoint, S3Access access, Runnable beforeAttempt) throws IOException {
        UrlConnectionHttpClient.Builder http = UrlConnectionHttpClient.builder().socketTimeout(SILENCE_TIMEOUT);
        if (!access.caBundle().isEmpty()) {
            TrustManager[] trusted = trustManagers(access.caBundle());
            http.tlsTrustManagersProvider(() -> trusted);
        }
        AwsCredentials credentials = access.sessionToken().isEmpty()
                ? AwsBasicCredentials.create(access.accessKey(), access.secretKey())
                : AwsSessionCredentials.create(access.accessKey(), access.secretKey(), access.sessionToken());
        return S3Client.builder()
                .httpClient(build(http))
                .endpointOverride(endpoint)
                .forcePathStyle(!access.virtualHosted())
                .region(Region.of(access.region()))
                .credentialsProvider(StaticCredentialsProvider.create(credentials))
                // Many stores support neither feature. Encrypted objects carry an authentication tag.
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .serviceConfiguration(service -> service.chunkedEncodingEnabled(false))
                .overrideConfiguration(limits -> limits.apiCallTimeout(REQUEST_TIMEOUT)
                        .retryStrategy(retries())
                        .addExecutionInterceptor(new ExecutionInterceptor() {
                            @Override
                            public void beforeTransmission(
                                    Context.BeforeTransmission context, ExecutionAttributes attributes) {
                                beforeAttempt.run();
                            }
                        }))
                .build();
    }

    /** The circuit breaker is off: a backup makes a request for each mebibyte, and one that gives up fails them all. */
    private RetryStrategy retries() {
        return StandardRetryStrategy.builder()
                .useClientDefaults(false)
                .circuitBreakerEnabled(false)
                .maxAttempts(maxAttempts())
                .retryOnException(S3Connection::isTransient)
                .treatAsThrottling(S3Connection::isThrottled)
                .backoffStrategy(backoff(false))
                .throttlingBackoffStrategy(backoff(true))
                .build();
    }

    static boolean isThrottled(Throwable failure) {
        return failure instanceof AwsServiceException response
                && (THROTTLED.contains(response.statusCode()) || response.isThrottlingException());
    }

    static boolean isTransient(Throwable failure) {
        if (failure instanceof AwsServiceException response) {
            return isThrottled(response)
                    || TRANSIENT.contains(response.statusCode())
                    || Set.of("RequestTimeout", "IncompleteBody", "OperationAborted")
                            .contains(codeOf(response));
        }
        return failure instanceof SdkException && !(failure instanceof AbortedException) && !isUntrusted(failure);
    }

    static boolean isUntrusted(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .anyMatch(
                        cause -> cause instanceof CertificateException || cause instanceof SSLPeerUnverifiedException);
    }

    static String codeOf(AwsServiceException response) {
        String code = response.awsErrorDetails() == null
                ? null
                : response.awsErrorDetails().errorCode();
        return code != null && code.matches("[\\w.]{1,64}") ? code : "HTTP " + response.statusCode();
    }

    /** Trusts exactly the certificates in a PEM text. */
    public static TrustManager[] trustManagers(String pem) throws IOException {
        try {
            return new TrustManager[] {
                Tls.trust(CertificateFactory.getInstance("X.509")
                        .generateCertificates(new ByteArrayInputStream(pem.getBytes(StandardCharsets.UTF_8))))
            };
        } catch (CertificateException e) {
            throw new IOException(
                    "the stored CA bundle is not valid: set AWS_CA_BUNDLE to a file of PEM certificates", e);
        }
    }
}
