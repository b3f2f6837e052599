// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.rules;

import net.statemesh.objects.protocol.S3Error;
import net.statemesh.objects.protocol.Xml;
import org.jspecify.annotations.Nullable;

/** The parsed configuration documents of a bucket. */
public record BucketRules(
        Policy policy,
        Cors cors,
        Lifecycle lifecycle,
        DefaultRetention retention,
        PublicAccess access,
        @Nullable Website website) {
    public static final BucketRules NONE =
            new BucketRules(Policy.NONE, Cors.NONE, Lifecycle.NONE, DefaultRetention.NONE);

    /** The kinds of documents. Their names are stored. */
    public enum Kind {
        POLICY,
        CORS,
        LIFECYCLE,
        OBJECT_LOCK,
        TAGGING,
        PUBLIC_ACCESS_BLOCK,
        OWNERSHIP,
        /** A bucket has this document only while its ACL is {@code public-read}. */
        PUBLIC_ACL,
        ENCRYPTION,
        WEBSITE
    }

    public BucketRules(Policy policy, Cors cors, Lifecycle lifecycle, DefaultRetention retention) {
        this(policy, cors, lifecycle, retention, PublicAccess.NONE, null);
    }

    /** Returns the rules with a document, which it validates unless it holds tags. Null removes the setting. */
    public BucketRules with(String bucket, Kind kind, byte @Nullable [] document) {
        return switch (kind) {
            case POLICY -> {
                Policy parsed = document == null ? Policy.NONE : Policy.parse(document, bucket);
                yield new BucketRules(parsed, cors, lifecycle, retention, access, website);
            }
            case CORS -> {
                Cors parsed = document == null ? Cors.NONE : Cors.parse(Xml.parse(document, Cors.ROOT));
                yield new BucketRules(policy, parsed, lifecycle, retention, access, website);
            }
            case LIFECYCLE -> {
                Lifecycle parsed =
                        document == null ? Lifecycle.NONE : Lifecycle.parse(Xml.parse(document, Lifecycle.ROOT));
                yield new BucketRules(policy, cors, parsed, retention, access, website);
            }
            case OBJECT_LOCK -> {
                DefaultRetention parsed = document == null
                        ? DefaultRetention.NONE
                        : DefaultRetention.parse(Xml.parse(document, DefaultRetention.ROOT));
                yield new BucketRules(policy, cors, lifecycle, parsed, access, website);
            }
            case WEBSITE -> {
                Website parsed = document == null ? null : Website.parse(Xml.parse(document, Website.ROOT));
                yield new BucketRules(policy, cors, lifecycle, retention, access, parsed);
            }
            case PUBLIC_ACCESS_BLOCK -> withAccess(access.withBlock(document));
            case OWNERSHIP -> withAccess(access.withOwnership(document));
            case PUBLIC_ACL -> withAccess(access.withPublicAcl(document != null));
            case ENCRYPTION -> {
                if (document != null) {
                    Encryption.check(Xml.parse(document, Encryption.ROOT));
                }
                yield this;
            }
            case TAGGING -> this;
        };
    }

    private BucketRules withAccess(PublicAccess changed) {
        return new BucketRules(policy, cors, lifecycle, retention, changed, website);
    }

    /** Refuses a change if the other settings forbid it. {@code stated} holds only the new document. */
    public void checkChange(Kind kind, BucketRules stated) {
        if (kind == Kind.POLICY && stated.policy.isPublic() && access.block().refusesPolicy()) {
            throw S3Error.ACCESS_DENIED.with(
                    "The policy allows the principal *, but the bucket's public access block sets BlockPublicPolicy. Name access keys, or change the block.");
        }
        if (stated.access.disablesAcls() && access.hasPublicAcl()) {
            throw S3Error.INVALID_BUCKET_ACL_WITH_OBJECT_OWNERSHIP.with(
                    "ObjectOwnership is " + PublicAccess.OWNER_ENFORCED
                            + ", but the bucket's ACL is public-read. Set the ACL to private first.");
        }
        if (stated.access.hasPublicAcl()) {
            access.requireUnblockedAcls();
            access.requireEnabledAcls();
        }
    }
}
