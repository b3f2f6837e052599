// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.certificate;

import java.util.function.Consumer;
import java.util.stream.Stream;
import net.statemesh.api.bucket.Bucket;
import net.statemesh.api.bucket.BucketStatus;
import net.statemesh.api.bucket.ObjectServerNames;
import net.statemesh.zone.cache.ChangeHandler;
import net.statemesh.zone.cache.SettingsView;
import net.statemesh.zone.cache.ZoneCache;

/**
 * The hosts of object servers that need a wildcard certificate from a public CA. Most S3 clients put the bucket's name
 * before the host, and the zone's own wildcard does not cover that second label.
 */
record BucketHosts(ZoneCache cache, SettingsView zone) {
    Stream<String> all() {
        return cache.buckets().getStore().list().stream()
                .filter(this::needsCertificate)
                .map(bucket -> bucket.getMetadata().getNamespace())
                .distinct()
                .map(project -> ObjectServerNames.host(project, zone.get()));
    }

    boolean contains(String name) {
        return ObjectServerNames.isHost(name, zone.get()) && all().anyMatch(name::equals);
    }

    /** Reports each host that may have begun or ceased to need a certificate. */
    void onChange(Consumer<String> listener) {
        Consumer<Bucket> report = bucket -> {
            if (needsCertificate(bucket)) {
                listener.accept(ObjectServerNames.host(bucket.getMetadata().getNamespace(), zone.get()));
            }
        };
        cache.buckets()
                .addEventHandler(ChangeHandler.comparing(
                        (before, bucket) -> {
                            if (before == null || !needsCertificate(before)) {
                                report.accept(bucket);
                            }
                        },
                        report));
    }

    private boolean needsCertificate(Bucket bucket) {
        return bucket.state().backend() == BucketStatus.Backend.ZONE
                && bucket.state().wasProvisioned()
                && !zone.get().edge().acme().isEmpty();
    }
}
