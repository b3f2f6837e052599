// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.rules;

import net.statemesh.objects.protocol.Xml;
import org.jspecify.annotations.Nullable;

/** The parsed configuration documents of a bucket. */
public record BucketRules(Policy policy, Cors cors, Lifecycle lifecycle, DefaultRetention retention) {
    public static final BucketRules NONE =
            new BucketRules(Policy.NONE, Cors.NONE, Lifecycle.NONE, DefaultRetention.NONE);

    /** The kinds of documents. Their names are stored. */
    public enum Kind {
        POLICY,
        CORS,
        LIFECYCLE,
        OBJECT_LOCK,
        TAGGING
    }

    /** Validates a document and returns the rules with it. A null document removes the setting. */
    public BucketRules with(String bucket, Kind kind, byte @Nullable [] document) {
        return switch (kind) {
            case POLICY ->
                new BucketRules(
                        document == null ? Policy.NONE : Policy.parse(document, bucket), cors, lifecycle, retention);
            case CORS ->
                new BucketRules(
                        policy,
                        document == null ? Cors.NONE : Cors.parse(Xml.parse(document, Cors.ROOT)),
                        lifecycle,
                        retention);
            case LIFECYCLE ->
                new BucketRules(
                        policy,
                        cors,
                        document == null ? Lifecycle.NONE : Lifecycle.parse(Xml.parse(document, Lifecycle.ROOT)),
                        retention);
            case OBJECT_LOCK ->
                new BucketRules(
                        policy,
                        cors,
                        lifecycle,
                        document == null
                                ? DefaultRetention.NONE
                                : DefaultRetention.parse(Xml.parse(document, DefaultRetention.ROOT)));
            case TAGGING -> this;
        };
    }
}
