// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.bucket;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.TrustManager;
import net.statemesh.api.bucket.BucketKey;
import net.statemesh.api.bucket.BucketSpec;
import net.statemesh.s3.S3Connection;
import net.statemesh.zone.plan.bucket.BucketAddress;
import net.statemesh.zone.plan.bucket.Credentials;
import net.statemesh.zone.plan.bucket.ExternalPolicies;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.client.builder.AwsClientBuilder;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.iam.IamClient;
import software.amazon.awssdk.services.iam.model.AccessKey;
import software.amazon.awssdk.services.iam.model.AccessKeyMetadata;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.BucketVersioningStatus;
import software.amazon.awssdk.services.s3.model.ListObjectVersionsResponse;
import software.amazon.awssdk.services.s3.model.MultipartUpload;
import software.amazon.awssdk.services.s3.model.ObjectIdentifier;

/**
 * An existing S3 cluster, through the S3 and IAM APIs. Every method can be repeated, and throws the SDK's exceptions.
 */
final class ExternalCluster implements AutoCloseable {
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(30);
    private static final String POLICY = "statemesh-bucket";
    private static final int PAGE = 1000;

    private final ExternalSettings settings;
    private final SdkHttpClient http;
    private final S3Client s3;
    private final IamClient iam;

    ExternalCluster(ExternalSettings settings) throws IOException {
        this.settings = settings;
        UrlConnectionHttpClient.Builder connection = UrlConnectionHttpClient.builder();
        if (!settings.caBundle().isEmpty()) {
            TrustManager[] trusted = trustManagers(settings.caBundle());
            connection.tlsTrustManagersProvider(() -> trusted);
        }
        http = connection.build();
        s3 = configure(S3Client.builder(), settings.endpoint())
                .httpClient(http)
                .forcePathStyle(true)
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .build();
        iam = configure(IamClient.builder(), settings.iamEndpoint())
                .httpClient(http)
                .build();
    }

    BucketAddress address(String bucket) {
        String endpoint = settings.endpoint().toString();
        return new BucketAddress(bucket, endpoint, endpoint, settings.region());
    }

    boolean exists(String bucket) {
        return unless(404, () -> s3.headBucket(request -> request.bucket(bucket)));
    }

    void create(String bucket, boolean objectLock) {
        s3.createBucket(request -> {
            request.bucket(bucket);
            if (objectLock) {
                request.objectLockEnabledForBucket(true);
            }
        });
    }

    void configure(String bucket, BucketSpec spec) {
        if (spec.versioning() || spec.objectLock()) {
            s3.putBucketVersioning(request -> request.bucket(bucket)
                    .versioningConfiguration(versioning -> versioning.status(BucketVersioningStatus.ENABLED)));
        }
        if (spec.objectLock() && !unless(404, () -> s3.getObjectLockConfiguration(request -> request.bucket(bucket)))) {
            s3.putObjectLockConfiguration(request ->
                    request.bucket(bucket).objectLockConfiguration(lock -> lock.objectLockEnabled("Enabled")));
        }
        if (spec.publicRead()) {
            s3.putBucketPolicy(request -> request.bucket(bucket).policy(ExternalPolicies.publicRead(bucket)));
        } else {
            unless(404, () -> s3.deleteBucketPolicy(request -> request.bucket(bucket)));
        }
    }

    boolean isEmpty(String bucket) {
        ListObjectVersionsResponse page =
                s3.listObjectVersions(request -> request.bucket(bucket).maxKeys(PAGE));
        return page.versions().isEmpty() && page.deleteMarkers().isEmpty() && !Boolean.TRUE.equals(page.isTruncated());
    }

    /** Deletes one page of versions. Returns false if the cluster refused all of them, as it does under object lock. */
    boolean eraseSome(String bucket) {
        ListObjectVersionsResponse page =
                s3.listObjectVersions(request -> request.bucket(bucket).maxKeys(PAGE));
        List<ObjectIdentifier> versions = Stream.concat(
                        page.versions().stream().map(each -> identifier(each.key(), each.versionId())),
                        page.deleteMarkers().stream().map(each -> identifier(each.key(), each.versionId())))
                .toList();
        return versions.isEmpty()
                || s3.deleteObjects(request -> request.bucket(bucket)
                                        .delete(delete ->
                                                delete.objects(versions).quiet(true)))
                                .errors()
                                .size()
                        < versions.size();
    }

    /** Some clusters also delete a bucket that has objects, so the caller must check that it has none. */
    void delete(String bucket) {
        for (MultipartUpload upload :
                s3.listMultipartUploads(request -> request.bucket(bucket)).uploads()) {
            s3.abortMultipartUpload(
                    request -> request.bucket(bucket).key(upload.key()).uploadId(upload.uploadId()));
        }
        s3.deleteBucket(request -> request.bucket(bucket));
    }

    /**
     * Gives a user exactly one policy and one access key. It keeps {@code current} if that is one of the user's keys.
     */
    Credentials authorize(String user, String policy, Optional<Credentials> current) {
        if (!unless(404, () -> iam.getUser(request -> request.userName(user)))) {
            iam.createUser(request -> request.userName(user));
        }
        iam.putUserPolicy(request -> request.userName(user).policyName(POLICY).policyDocument(policy));
        List<String> ids = keyIds(user);
        Optional<Credentials> kept = current.filter(credentials -> ids.contains(credentials.accessKeyId()));
        ids.stream()
                .filter(id -> !kept.map(Credentials::accessKeyId).equals(Optional.of(id)))
                .forEach(id ->
                        iam.deleteAccessKey(request -> request.userName(user).accessKeyId(id)));
        return kept.orElseGet(() -> {
            AccessKey key =
                    iam.createAccessKey(request -> request.userName(user)).accessKey();
            return new Credentials(key.accessKeyId(), key.secretAccessKey());
        });
    }

    /**
     * Keeps a user's key, but limits it to a bucket that does not exist. SeaweedFS 4.18 goes on applying a policy that
     * is only deleted.
     */
    void suspend(String user) {
        String policy = ExternalPolicies.ofKey(user + ".suspended", BucketKey.Permission.READ_ONLY);
        unless(
                404,
                () -> iam.putUserPolicy(
                        request -> request.userName(user).policyName(POLICY).policyDocument(policy)));
    }

    void revoke(String user) {
        if (unless(404, () -> iam.getUser(request -> request.userName(user)))) {
            keyIds(user)
                    .forEach(id -> iam.deleteAccessKey(
                            request -> request.userName(user).accessKeyId(id)));
            unless(
                    404,
                    () -> iam.deleteUserPolicy(request -> request.userName(user).policyName(POLICY)));
            unless(404, () -> iam.deleteUser(request -> request.userName(user)));
        }
    }

    /** Describes a failure without the cluster's own text, which can quote the administrator's request. */
    static String describe(SdkException failure) {
        if (failure instanceof AwsServiceException refusal) {
            String code = refusal.awsErrorDetails() == null
                    ? null
                    : refusal.awsErrorDetails().errorCode();
            return "The external S3 cluster responded with status " + refusal.statusCode()
                    + (code != null && code.matches("\\w{1,64}") ? " (" + code + ")." : ".");
        }
        return "The external S3 cluster cannot be reached, or its certificate is not trusted.";
    }

    private List<String> keyIds(String user) {
        return iam.listAccessKeys(request -> request.userName(user)).accessKeyMetadata().stream()
                .map(AccessKeyMetadata::accessKeyId)
                .toList();
    }

    private static ObjectIdentifier identifier(String key, String version) {
        return ObjectIdentifier.builder().key(key).versionId(version).build();
    }

    /** Returns false if the call fails with this status. */
    private static boolean unless(int status, Runnable call) {
        try {
            call.run();
            return true;
        } catch (AwsServiceException e) {
            if (e.statusCode() != status) {
                throw e;
            }
            return false;
        }
    }

    /** Nothing is taken from the machine's AWS profiles or metadata service. */
    private <B extends AwsClientBuilder<B, ?>> B configure(B builder, URI endpoint) {
        Credentials key = settings.administrator();
        return builder.endpointOverride(endpoint)
                .region(Region.of(settings.region()))
                .credentialsProvider(StaticCredentialsProvider.create(
                        AwsBasicCredentials.create(key.accessKeyId(), key.secretAccessKey())))
                .overrideConfiguration(client -> client.apiCallTimeout(CALL_TIMEOUT)
                        .defaultProfileFile(ProfileFile.aggregator().build()));
    }

    private static TrustManager[] trustManagers(String pem) throws IOException {
        try {
            return S3Connection.trustManagers(pem);
        } catch (IOException _) {
            throw ExternalSettings.invalid("must have PEM certificates in the entry caBundle");
        }
    }

    @Override
    public void close() {
        s3.close();
        iam.close();
        http.close();
    }
}
