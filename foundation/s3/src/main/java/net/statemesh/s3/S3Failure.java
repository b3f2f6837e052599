// SPDX-License-Identifier: Apache-2.0
package net.statemesh.s3;

import java.io.IOException;
import java.util.Optional;
import java.util.regex.Pattern;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkException;

/** A failed request, with a message that tells the bucket's owner what to do. */
public final class S3Failure extends IOException {
    private static final long serialVersionUID = 1;

    /** How Amazon and Garage name the right region in the message of a refusal. */
    private static final Pattern EXPECTED_REGION =
            Pattern.compile("(?:expecting '|expected: '?\\d{8}/)([\\w-]{1,64})['/]");

    private final boolean isTransient;
    private final int status;

    S3Failure(String url, String bucket, S3Access access, String verb, String name, int attempts, SdkException cause) {
        super(describe(url, bucket, access, verb, name.isEmpty() ? "the folder" : name, attempts, cause), cause);
        isTransient = S3Connection.isTransient(cause);
        status = cause instanceof AwsServiceException response ? response.statusCode() : 0;
    }

    /** Returns whether the same request may succeed later. */
    public boolean isTransient() {
        return isTransient;
    }

    /** Returns the HTTP status, or 0 if there was no response. */
    public int status() {
        return status;
    }

    private static String describe(
            String url, String bucket, S3Access access, String verb, String name, int attempts, SdkException cause) {
        if (cause instanceof AwsServiceException response) {
            return "the store at " + url + " refused to " + verb + " " + name + " (" + S3Connection.codeOf(response)
                    + "): " + advice(bucket, access, verb, attempts, response);
        }
        return S3Connection.isUntrusted(cause)
                ? "the TLS certificate of " + url + " is not trusted, has expired, or is for another host:"
                        + " for a private CA, pass its PEM file with --ca-bundle or AWS_CA_BUNDLE"
                : "the store at " + url + " did not respond to a request to " + verb + " " + name + ": "
                        + String.valueOf(cause.getMessage())
                                .replaceAll("^Unable to execute HTTP request: | \\(SDK Attempt Count: \\d+\\)", "")
                        + "; check the endpoint's host and port, and whether it uses http or https";
    }

    private static String advice(
            String bucket, S3Access access, String verb, int attempts, AwsServiceException response) {
        if (S3Connection.isThrottled(response)) {
            return "the store is throttling requests or is unavailable, and " + attempts + " attempts failed";
        }
        if (S3Connection.isTransient(response)) {
            return "the store reported an error in " + attempts + " attempts; check its health";
        }
        return switch (meaningOf(response)) {
            case "NoSuchBucket" -> "create the bucket '" + bucket + "', or correct its name";
            case "InvalidAccessKeyId" -> "check AWS_ACCESS_KEY_ID; a temporary key also needs AWS_SESSION_TOKEN";
            case "SignatureDoesNotMatch" -> "set the AWS_SECRET_ACCESS_KEY that belongs to the access key";
            case "ExpiredToken", "InvalidToken", "InvalidTokenId", "TokenRefreshRequired" ->
                "AWS_SESSION_TOKEN has expired or is not valid; run the command again with new credentials";
            case "AuthorizationHeaderMalformed", "AuthorizationQueryParametersError", "PermanentRedirect" ->
                // A slash in the access key shifts the region in the signature's scope.
                access.accessKey().contains("/")
                        ? "check AWS_ACCESS_KEY_ID: it has a slash, so it may be swapped with AWS_SECRET_ACCESS_KEY"
                        : "set AWS_REGION to the bucket's region"
                                + expectedRegion(response)
                                        .map(", which is "::concat)
                                        .orElse("") + ", and use the host of that region";
            case "SecondLevelDomainForbidden", "PathStyleDomainForbidden", "VirtualHostDomainRequired" ->
                "the store requires virtual-hosted requests; add --addressing-style virtual";
            case "InvalidObjectState" ->
                "the object is archived; restore it in the store, and exclude the folder from lifecycle rules";
            case "RequestTimeTooSkewed" -> "correct the clock of the zone or of the store";
            case "AccessDenied" ->
                "the access key needs permission to " + verb
                        + " objects in this folder; if it has that, check AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY";
            default ->
                "check that the URL names an S3 bucket with free space, that the access key may " + verb
                        + " objects there, and whether the store needs --addressing-style virtual"
                        + (access.sessionToken().isEmpty() ? "" : " or does not support AWS_SESSION_TOKEN");
        };
    }

    /**
     * Returns the code that Amazon would send. Garage sends AccessDenied for a wrong key too, and says more only in its
     * message.
     */
    private static String meaningOf(AwsServiceException response) {
        String code = S3Connection.codeOf(response);
        if (code.equals("AccessDenied") && messageOf(response).contains("No such key")) {
            return "InvalidAccessKeyId";
        }
        return code.equals("AccessDenied") && messageOf(response).contains("Invalid signature")
                ? "SignatureDoesNotMatch"
                : code;
    }

    private static Optional<String> expectedRegion(AwsServiceException response) {
        return EXPECTED_REGION
                .matcher(messageOf(response))
                .results()
                .map(found -> found.group(1))
                .findFirst();
    }

    /** The store chooses this text, so only a region is quoted from it. */
    private static String messageOf(AwsServiceException response) {
        return response.awsErrorDetails() == null
                ? ""
                : String.valueOf(response.awsErrorDetails().errorMessage());
    }
}
