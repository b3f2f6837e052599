// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.buckets;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import net.statemesh.cli.ProjectVerb;
import net.statemesh.cli.Session;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.output.Ages;
import net.statemesh.cli.output.Listing;
import net.statemesh.cli.output.Listing.Column;
import net.statemesh.cli.store.BucketView;
import net.statemesh.cli.store.ProjectBuckets;

/** {@code buckets list}. */
final class ListBuckets extends ProjectVerb {
    ListBuckets(Session session) {
        super(session);
    }

    @Override
    protected int runIn(ApiClient api, String project) {
        Instant now = Instant.now();
        List<Column<BucketView>> columns = List.of(
                Column.of("NAME", BucketView::name),
                Column.of("PHASE", BucketView::phase),
                Column.of("OBJECTS", BucketView::objects),
                Column.of("SIZE", BucketInfo::size),
                Column.of("QUOTA", bucket -> Objects.toString(bucket.spec().quota(), "-")),
                Column.of("ACCESS", BucketView::access),
                Column.of("AGE", bucket -> Ages.ofObject(bucket.document(), now)),
                Column.of("REASON", bucket -> Objects.toString(bucket.status().reason(), "-")),
                Column.wide("URL", bucket -> Objects.toString(bucket.status().url(), "-")));
        new Listing<>(columns, BucketView::name, BucketView::document)
                .print(
                        new ProjectBuckets(api, project).all(),
                        output.format(),
                        session.console(),
                        "No buckets. Next: statemesh buckets create photos");
        return 0;
    }
}
