// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.auth;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import net.statemesh.objects.declaration.Declaration;
import net.statemesh.objects.protocol.Dates;
import net.statemesh.objects.protocol.Hashes;
import net.statemesh.objects.protocol.Numbers;
import net.statemesh.objects.protocol.S3Error;
import org.jspecify.annotations.Nullable;

/**
 * Finds out which access key signed a request. An invalid signature is refused, and never treated as anonymous.
 * {@link Payload} verifies the body.
 */
public final class Authenticator {
    private static final long MAX_SKEW_MILLIS = Duration.ofMinutes(15).toMillis();
    private static final long MAX_EXPIRES_SECONDS = Duration.ofDays(7).toSeconds();
    private static final Pattern SCOPE = Pattern.compile("\\d{8}/[^/]{0,64}/s3/aws4_request");

    private final Function<String, Declaration.@Nullable Key> keys;
    private final InstantSource clock;
    /** The last signing key of each known access key, because deriving one costs four HMACs. */
    private final Map<String, SignatureV4> signers = new ConcurrentHashMap<>();

    private record Credential(Declaration.Key key, SignatureV4 signer) {}

    public Authenticator(Function<String, Declaration.@Nullable Key> keys, InstantSource clock) {
        this.keys = keys;
        this.clock = clock;
    }

    public Caller authenticate(RequestHead request) {
        String authorization = request.header("authorization");
        boolean isV4Url = request.query().containsKey("X-Amz-Algorithm")
                || request.query().containsKey("X-Amz-Signature");
        boolean isV2Url = request.query().containsKey("AWSAccessKeyId");
        if (authorization != null && (isV4Url || isV2Url)) {
            throw S3Error.INVALID_ARGUMENT.with(
                    "The request has both an Authorization header and a signature in its URL.");
        }
        if (authorization != null) {
            return fromHeader(request, authorization);
        }
        return isV4Url ? fromUrl(request) : isV2Url ? fromV2Url(request) : Caller.ANONYMOUS;
    }

    /** Verifies the signature of a form's policy. The names of the fields are lowercase. */
    public Caller authenticateForm(Map<String, String> fields) {
        String policy = fields.get("policy");
        String v4 = fields.get("x-amz-signature");
        String v2 = fields.get("signature");
        if (policy == null
                && v4 == null
                && v2 == null
                && !fields.containsKey("x-amz-credential")
                && !fields.containsKey("awsaccesskeyid")) {
            return Caller.ANONYMOUS;
        }
        if (policy != null && v4 != null && SignatureV4.ALGORITHM.equals(fields.get("x-amz-algorithm"))) {
            Credential credential = credential(
                    fields.getOrDefault("x-amz-credential", ""),
                    fields.getOrDefault("x-amz-date", ""),
                    S3Error.INVALID_ARGUMENT);
            requireMatch(Hashes.isEqual(credential.signer.sign(policy), v4));
            return new Caller(credential.key, null);
        }
        String id = fields.get("awsaccesskeyid");
        if (policy == null || v2 == null || id == null) {
            throw S3Error.INVALID_ARGUMENT.with(
                    "A signed form needs the fields policy, x-amz-algorithm, x-amz-credential, x-amz-date and x-amz-signature.");
        }
        Declaration.Key key = key(id);
        requireMatch(Hashes.isEqual(SignatureV2.sign(key.secretAccessKey(), policy), v2));
        return new Caller(key, null);
    }

    private Caller fromHeader(RequestHead request, String authorization) {
        AuthorizationHeader header = AuthorizationHeader.parse(authorization);
        if (header == null) {
            throw authorization.startsWith(AuthorizationHeader.SCHEME)
                    ? S3Error.AUTHORIZATION_HEADER_MALFORMED.with(
                            "The Authorization header needs Credential, SignedHeaders and Signature.")
                    : S3Error.NOT_IMPLEMENTED.with(
                            "This authorization scheme is not implemented. Use " + SignatureV4.ALGORITHM + ".");
        }
        String stated = request.header("x-amz-date");
        Long signedAt = stated != null ? Dates.parseCompact(stated) : Dates.parseHttp(request.header("date"));
        if (signedAt == null) {
            throw S3Error.ACCESS_DENIED.with("A signed request needs a valid x-amz-date or Date header.");
        }
        String time = stated != null ? stated : Dates.compact(signedAt);
        Credential credential = credential(header.credential(), time, S3Error.AUTHORIZATION_HEADER_MALFORMED);
        if (Math.abs(clock.millis() - signedAt) > MAX_SKEW_MILLIS) {
            throw S3Error.REQUEST_TIME_TOO_SKEWED.with("The request was signed at " + time
                    + ", but the server's time is " + Dates.compact(clock.millis()) + ". Correct the client's clock.");
        }
        String payloadHash = request.header("x-amz-content-sha256");
        if (payloadHash == null) {
            throw S3Error.INVALID_REQUEST.with("A signed request needs the header x-amz-content-sha256.");
        }
        verify(request, credential, time, header.signedHeaders(), payloadHash, header.signature());
        return new Caller(credential.key, new ChunkSignatures(credential.signer, time, header.signature()));
    }

    private Caller fromUrl(RequestHead request) {
        String time = parameter(request, "X-Amz-Date");
        String expires = parameter(request, "X-Amz-Expires");
        Long signedAt = Dates.parseCompact(time);
        if (!parameter(request, "X-Amz-Algorithm").equals(SignatureV4.ALGORITHM)
                || signedAt == null
                || !expires.matches("\\d{1,9}")
                || Long.parseLong(expires) > MAX_EXPIRES_SECONDS) {
            throw S3Error.AUTHORIZATION_QUERY_PARAMETERS_ERROR.with("A presigned URL needs the algorithm "
                    + SignatureV4.ALGORITHM + ", a valid X-Amz-Date, and an X-Amz-Expires of at most "
                    + MAX_EXPIRES_SECONDS + " seconds.");
        }
        Credential credential =
                credential(parameter(request, "X-Amz-Credential"), time, S3Error.AUTHORIZATION_QUERY_PARAMETERS_ERROR);
        if (signedAt > clock.millis() + MAX_SKEW_MILLIS) {
            throw S3Error.ACCESS_DENIED.with("The presigned URL is not valid before " + time + ".");
        }
        requireUnexpired(signedAt + Long.parseLong(expires) * 1000);
        String payloadHash = request.headers().getOrDefault("x-amz-content-sha256", SignatureV4.UNSIGNED_PAYLOAD);
        verify(
                request,
                credential,
                time,
                parameter(request, "X-Amz-SignedHeaders"),
                payloadHash,
                parameter(request, "X-Amz-Signature"));
        return new Caller(credential.key, null);
    }

    private Caller fromV2Url(RequestHead request) {
        Declaration.Key key = key(parameter(request, "AWSAccessKeyId"));
        String expires = parameter(request, "Expires");
        requireUnexpired(Numbers.parse("Expires", expires, 0, Long.MAX_VALUE / 1000) * 1000);
        requireMatch(SignatureV2.verifiesUrl(request, key.secretAccessKey(), expires, parameter(request, "Signature")));
        return new Caller(key, null);
    }

    private static void verify(
            RequestHead request,
            Credential credential,
            String time,
            String signedHeaders,
            String payloadHash,
            String signature) {
        List<String> signed = Arrays.asList(signedHeaders.split(";", -1));
        for (String name : request.sentHeaderNames()) {
            boolean mustBeSigned =
                    name.equals("host") || (name.startsWith("x-amz-") && !name.equals("x-amz-content-sha256"));
            if (mustBeSigned && !signed.contains(name) && !request.query().containsKey(name)) {
                throw S3Error.ACCESS_DENIED.with(
                        "The header " + name + " is present in the request, but is not signed.");
            }
        }
        requireMatch(credential.signer.verifies(request, time, signed, payloadHash, signature));
    }

    private Credential credential(String text, String time, S3Error malformed) {
        int slash = text.indexOf('/');
        String accessKeyId = text.substring(0, Math.max(slash, 0));
        String scope = text.substring(slash + 1);
        SignatureV4 signer = signers.get(accessKeyId);
        // The scope of a cached signer has already matched the pattern.
        boolean isValidScope = (signer != null && signer.hasScope(scope))
                || SCOPE.matcher(scope).matches();
        if (accessKeyId.isEmpty() || !isValidScope || !time.regionMatches(0, scope, 0, 8)) {
            throw malformed.with(
                    "The credential must have the form KEY/DAY/REGION/s3/aws4_request, with the day of the request's date.");
        }
        Declaration.Key key = key(accessKeyId);
        if (signer == null || !signer.isFor(key.secretAccessKey(), scope)) {
            signer = new SignatureV4(key.secretAccessKey(), scope);
            signers.keySet().removeIf(id -> keys.apply(id) == null);
            signers.put(key.accessKeyId(), signer);
        }
        return new Credential(key, signer);
    }

    private Declaration.Key key(String id) {
        Declaration.Key key = keys.apply(id);
        if (key == null) {
            throw S3Error.INVALID_ACCESS_KEY_ID.with("The access key ID does not exist at this endpoint.");
        }
        return key;
    }

    private void requireUnexpired(long expiresMillis) {
        if (clock.millis() > expiresMillis) {
            throw S3Error.ACCESS_DENIED.with(
                    "Request has expired. The presigned URL was valid until " + Dates.iso(expiresMillis) + ".");
        }
    }

    private static String parameter(RequestHead request, String name) {
        String value = request.query().get(name);
        if (value == null) {
            throw S3Error.AUTHORIZATION_QUERY_PARAMETERS_ERROR.with(
                    "The presigned URL lacks the parameter " + name + ".");
        }
        return value;
    }

    private static void requireMatch(boolean matches) {
        if (!matches) {
            throw S3Error.SIGNATURE_DOES_NOT_MATCH.with(
                    "The signature does not match the request. Check the secret access key, and that no proxy changes the host or the path.");
        }
    }
}
