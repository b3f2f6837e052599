// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.s3;

import static java.util.Objects.requireNonNullElse;

import java.io.IOException;
import net.statemesh.objects.auth.Caller;
import net.statemesh.objects.auth.Payload;
import net.statemesh.objects.auth.RequestHead;
import net.statemesh.objects.declaration.Declaration;
import net.statemesh.objects.declaration.Permission;
import net.statemesh.objects.http.Exchange;
import net.statemesh.objects.protocol.Numbers;
import net.statemesh.objects.protocol.Percent;
import net.statemesh.objects.protocol.S3Error;
import net.statemesh.objects.protocol.S3Exception;
import net.statemesh.objects.protocol.XmlWriter;
import net.statemesh.objects.rules.Action;
import net.statemesh.objects.rules.ConditionKey;
import net.statemesh.objects.rules.Policy;
import net.statemesh.objects.store.Bucket;
import net.statemesh.objects.store.Version;
import org.jspecify.annotations.Nullable;

/** An authenticated request to a bucket, with the checks and responses that all operations share. */
final class Call {
    static final String XML = "application/xml";
    static final int MAX_SETTING_BYTES = 256 << 10;
    static final int MAX_LIST_BYTES = 4 << 20;

    private static final int MAX_PAGE = 1000;

    private final RequestHead head;
    private final Caller caller;
    private final Bucket bucket;

    Call(RequestHead head, Caller caller, Bucket bucket) {
        this.head = head;
        this.caller = caller;
        this.bucket = bucket;
    }

    RequestHead head() {
        return head;
    }

    Caller caller() {
        return caller;
    }

    Bucket bucket() {
        return bucket;
    }

    String key() {
        return head.key();
    }

    Exchange response() {
        return head.exchange();
    }

    @Nullable
    String header(String name) {
        return head.header(name);
    }

    @Nullable
    String parameter(String name) {
        return head.query().get(name);
    }

    /** Empty if the parameter is missing. */
    String text(String name) {
        return head.query().getOrDefault(name, "");
    }

    @Nullable
    String versionId() {
        return parameter("versionId");
    }

    static int pageSize(String name, @Nullable String value) {
        return value == null ? MAX_PAGE : (int) Math.min(MAX_PAGE, Numbers.parse(name, value, 0, Integer.MAX_VALUE));
    }

    boolean may(Action action, String key) {
        return may(action, bucket, key, versionId());
    }

    /** A policy's denial overrides everything, except that an admin key can always repair the policy. */
    boolean may(Action action, Bucket target, String key, @Nullable String versionId) {
        Declaration.Key sender = caller.key();
        if (action == Action.GET_BUCKET_POLICY
                || action == Action.PUT_BUCKET_POLICY
                || action == Action.DELETE_BUCKET_POLICY) {
            if (sender != null && sender.permits(target.name(), Permission.ADMIN)) {
                return true;
            }
        }
        Action exact = action.onVersion(versionId);
        Policy.Request request = new Policy.Request(
                sender == null ? null : sender.accessKeyId(),
                exact,
                key.isEmpty() ? target.name() : target.name() + "/" + key,
                condition -> condition == ConditionKey.VERSION_ID ? versionId : valueOf(condition, exact));
        return switch (target.rules().policy().decide(request)) {
            case DENY -> false;
            case ALLOW -> true;
            case UNSTATED ->
                (sender != null && sender.permits(target.name(), exact.permission()))
                        || (target.isPublic() && exact == Action.GET_OBJECT);
        };
    }

    /** A key has a value only where the operation obeys it. Otherwise a client could satisfy a condition with a parameter that has no effect. */
    private @Nullable String valueOf(ConditionKey condition, Action action) {
        boolean isListing = head.key().isEmpty() && head.method().equals("GET") && action != Action.GET_OBJECT;
        boolean isForm = head.key().isEmpty() && head.method().equals("POST");
        return switch (condition) {
            case PREFIX -> isListing ? parameter("prefix") : null;
            case DELIMITER -> isListing ? parameter("delimiter") : null;
            case MAX_KEYS -> isListing ? parameter("max-keys") : null;
            case VERSION_ID -> versionId();
            case IF_MATCH -> isForm ? null : header("if-match");
            case IF_NONE_MATCH -> isForm ? null : header("if-none-match");
            case COPY_SOURCE -> header("x-amz-copy-source");
            case REFERER -> header("referer");
            case USER_AGENT -> header("user-agent");
        };
    }

    void require(Action action, String key) {
        if (!may(action, key)) {
            throw denied(action.onVersion(versionId()), bucket);
        }
    }

    S3Exception denied(Action action, Bucket target) {
        String sender = caller.key() == null ? "An anonymous request" : "The access key " + caller.key();
        return S3Error.ACCESS_DENIED.with(
                sender + " is not allowed to perform " + action.policyName() + " in the bucket " + target.name() + ".");
    }

    /** Only a caller that may list the bucket learns which keys are missing. */
    S3Exception conceal(S3Exception refusal, Bucket target) {
        return refusal.error() == S3Error.NO_SUCH_KEY && !may(Action.LIST_BUCKET, target, "", null)
                ? denied(Action.LIST_BUCKET, target)
                : refusal;
    }

    boolean bypassesGovernance(String key) {
        return "true".equalsIgnoreCase(header("x-amz-bypass-governance-retention"))
                && may(Action.BYPASS_GOVERNANCE_RETENTION, key);
    }

    /** Reads and verifies a body that is held in memory. */
    byte[] document(int maxBytes) throws IOException {
        return document(Payload.of(head, caller, true), maxBytes);
    }

    static byte[] document(Payload payload, int maxBytes) throws IOException {
        byte[] document = payload.length() > maxBytes ? null : payload.readNBytes(maxBytes + 1);
        if (document == null || document.length > maxBytes) {
            throw S3Error.MAX_MESSAGE_LENGTH_EXCEEDED.with(
                    "The body of this request must have at most " + maxBytes + " bytes.");
        }
        return document;
    }

    Exchange setVersionId(Version version) {
        return response()
                .set("x-amz-version-id", bucket.versioning() == Bucket.Versioning.UNVERSIONED ? null : version.id());
    }

    /** The URL of an object, as the client addressed its bucket. */
    String location(String key) {
        String scheme = "https".equals(header("x-forwarded-proto")) ? "https://" : "http://";
        return scheme
                + requireNonNullElse(header("host"), "")
                + (head.isVirtualHosted() ? "/" : "/" + bucket.name() + "/")
                + Percent.encodePath(key);
    }

    void respond(XmlWriter document) throws IOException {
        response().respond(200, XML, document.finish());
    }
}
