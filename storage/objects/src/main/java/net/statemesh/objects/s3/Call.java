// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.s3;

import static java.util.Objects.requireNonNullElse;

import java.io.IOException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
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
import net.statemesh.objects.rules.PublicAccess;
import net.statemesh.objects.store.Bucket;
import net.statemesh.objects.store.Version;
import org.jspecify.annotations.Nullable;

/**
 * A request to a bucket, with the checks and responses that all operations share. The caller is authenticated or
 * anonymous, but not necessarily authorized.
 */
final class Call {
    static final String XML = "application/xml";
    static final int MAX_SETTING_BYTES = 256 << 10;
    static final int MAX_LIST_BYTES = 4 << 20;

    private static final int MAX_PAGE = 1000;
    /** Limits how often a policy is evaluated for one missing key. */
    private static final int MAX_LISTED_FOLDERS = 16;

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

    boolean may(Action action, Bucket target, String key, @Nullable String versionId) {
        return decide(action, target, key, versionId) == Policy.Decision.ALLOW;
    }

    /**
     * Whether the caller may read the addressed object. The ACL counts only without a version ID, and is looked up
     * last.
     */
    boolean mayRead(BooleanSupplier hasPublicAcl) {
        return switch (decide(Action.GET_OBJECT, bucket, key(), versionId())) {
            case DENY -> false;
            case ALLOW -> true;
            case UNSTATED -> versionId() == null && bucket.rules().access().obeysAcls() && hasPublicAcl.getAsBoolean();
        };
    }

    /** Whether the bucket's declaration or policy lets an anonymous request without further headers read a key. */
    boolean anyoneMayRead(String key) {
        return decide(null, Action.GET_OBJECT, bucket, key, _ -> null) == Policy.Decision.ALLOW;
    }

    /** An admin key can always repair the policy. */
    private Policy.Decision decide(Action action, Bucket target, String key, @Nullable String versionId) {
        Declaration.Key sender = caller.key();
        if (action == Action.GET_BUCKET_POLICY
                || action == Action.PUT_BUCKET_POLICY
                || action == Action.DELETE_BUCKET_POLICY) {
            if (sender != null && sender.permits(target.name(), Permission.ADMIN)) {
                return Policy.Decision.ALLOW;
            }
        }
        Action exact = action.onVersion(versionId);
        return decide(
                sender,
                exact,
                target,
                key,
                condition -> condition == ConditionKey.VERSION_ID ? versionId : valueOf(condition, exact));
    }

    /**
     * A policy's denial overrides everything. {@code UNSTATED} means that nothing allows the action, apart from object
     * ACLs.
     */
    private static Policy.Decision decide(
            Declaration.@Nullable Key sender,
            Action action,
            Bucket target,
            String key,
            Function<ConditionKey, @Nullable String> values) {
        Policy.Decision stated = target.rules()
                .policy()
                .decide(new Policy.Request(
                        sender == null ? null : sender.accessKeyId(),
                        action,
                        key.isEmpty() ? target.name() : target.name() + "/" + key,
                        values));
        if (stated == Policy.Decision.DENY) {
            return stated;
        }
        PublicAccess access = target.rules().access();
        boolean isAllowed = (stated == Policy.Decision.ALLOW
                        && (sender != null || !access.block().ignoresPolicy()))
                || (sender != null && sender.permits(target.name(), action.permission()))
                || (action == Action.GET_OBJECT && target.letsAnyoneRead())
                || (action == Action.LIST_BUCKET && access.letsAnyoneList());
        return isAllowed ? Policy.Decision.ALLOW : Policy.Decision.UNSTATED;
    }

    /**
     * Omits listing parameters outside listings, and preconditions in a POST to a bucket. Otherwise a client could
     * satisfy a condition with a value that has no effect.
     */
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

    /** Replaces NoSuchKey with a denial unless the caller could list the key. */
    S3Exception conceal(S3Exception refusal, Bucket target, String key) {
        return refusal.error() == S3Error.NO_SUCH_KEY && !mayList(target, key)
                ? denied(Action.LIST_BUCKET, target)
                : refusal;
    }

    /**
     * Whether the caller may request a listing that would show the key: of the bucket, a folder above the key, or the
     * key itself.
     */
    boolean mayList(Bucket target, String key) {
        Stream<String> folders = IntStream.rangeClosed(0, key.length())
                .filter(end -> end == 0 || key.charAt(end - 1) == '/')
                .limit(MAX_LISTED_FOLDERS)
                .mapToObj(end -> key.substring(0, end));
        return mayList(target, null, null)
                || mayList(target, key, null)
                || mayList(target, key, "/")
                || mayList(target, key.substring(0, key.lastIndexOf('/') + 1), "/")
                || folders.anyMatch(folder -> mayList(target, folder, null));
    }

    private boolean mayList(Bucket target, @Nullable String prefix, @Nullable String delimiter) {
        Function<ConditionKey, @Nullable String> values = condition -> switch (condition) {
            case PREFIX -> prefix;
            case DELIMITER -> delimiter;
            case REFERER, USER_AGENT -> valueOf(condition, Action.LIST_BUCKET);
            case MAX_KEYS, VERSION_ID, IF_MATCH, IF_NONE_MATCH, COPY_SOURCE -> null;
        };
        return decide(caller.key(), Action.LIST_BUCKET, target, "", values) == Policy.Decision.ALLOW;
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
