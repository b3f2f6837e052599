// SPDX-License-Identifier: Apache-2.0
package net.statemesh.s3;

import static net.statemesh.s3.TestConnection.ACCESS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.s3.S3Folder.Listed;
import net.statemesh.s3.ScriptedStore.Response;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class ListingTest {
    private static final String MORE = "<IsTruncated>true</IsTruncated>";
    private static final String TOKEN = "<NextContinuationToken>next</NextContinuationToken>";

    @AutoClose
    private final ScriptedStore store = new ScriptedStore();

    @AutoClose
    private S3Folder folder;

    @BeforeEach
    void openFolder() throws IOException {
        folder = new TestConnection().open(store, ACCESS);
    }

    @Test
    void listingContinuesPastEmptyPagesAndPagesWithOnlyAToken() throws IOException {
        store.respond(page(MORE + TOKEN, "db/a"), page(MORE + TOKEN), page(TOKEN, "db/b"), page("", "db/c"));

        assertThat(list("", false)).extracting(Listed::name).containsExactly("a", "b", "c");
        assertThat(store.requests.getLast().uri())
                .hasParameter("continuation-token", "next")
                .hasNoParameter("delimiter");
    }

    @Test
    void shallowListingHasSubfoldersAndNamesRelativeToThePrefix() throws IOException {
        store.respond(page("""
                <Contents>
                  <Key>db/logs/a</Key><Size>7</Size><ETag>v1</ETag><LastModified>2026-01-10T00:00:00Z</LastModified>
                </Contents>
                <CommonPrefixes><Prefix>db/logs/old/</Prefix></CommonPrefixes>
                """));

        assertThat(list("logs/", true))
                .containsExactly(
                        new Listed("a", 7, Instant.parse("2026-01-10T00:00:00Z"), "v1"),
                        new Listed("old/", 0, Instant.EPOCH, ""));
        assertThat(store.requests.getFirst().uri())
                .hasParameter("prefix", "db/logs/")
                .hasParameter("delimiter", "/");
    }

    @Test
    void objectsOutsideTheFolderAreIgnored() throws IOException {
        store.respond(page("", "db/a", "db2/b", "c"));

        assertThat(list("", false)).extracting(Listed::name).containsExactly("a");
    }

    @Test
    void visitorEndsTheListing() throws IOException {
        store.respond(page(MORE + TOKEN, "db/a", "db/b"));
        AtomicInteger visits = new AtomicInteger();

        folder.list("", false, _ -> visits.incrementAndGet() < 1);

        assertThat(visits).hasValue(1);
        assertThat(store.requests).hasSize(1);
    }

    @Test
    void truncatedListingWithoutATokenFails() {
        store.respond(page(MORE, "db/a"));

        assertThatIOException().isThrownBy(() -> list("", false)).withMessageContaining("incomplete listing");
        assertThat(store.requests).hasSize(1);
    }

    @Test
    @Timeout(300)
    @Tag("slow")
    void storeThatRepeatsAPageForeverFails() {
        store.respond(page(MORE + TOKEN, "db/a"));

        assertThatIOException().isThrownBy(() -> list("", false)).withMessageContaining("incomplete listing");
    }

    private List<Listed> list(String prefix, boolean shallow) throws IOException {
        List<Listed> listed = new ArrayList<>();
        folder.list(prefix, shallow, listed::add);
        return listed;
    }

    private static Response page(String elements, String... keys) {
        return ScriptedStore.ok(Stream.of(keys)
                .map(key -> "<Contents><Key>" + key + "</Key></Contents>")
                .collect(Collectors.joining("", "<ListBucketResult>" + elements, "</ListBucketResult>")));
    }
}
