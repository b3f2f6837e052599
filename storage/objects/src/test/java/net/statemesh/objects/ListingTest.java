// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects;

import static java.nio.charset.StandardCharsets.UTF_8;
import static net.statemesh.objects.TestServer.BUCKET;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.statemesh.objects.protocol.Percent;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.s3.model.CommonPrefix;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.S3Object;

class ListingTest extends ServerTest {
    static final Comparator<String> BY_BYTES =
            Comparator.comparing(key -> key.getBytes(UTF_8), Arrays::compareUnsigned);
    private static final List<String> LETTERS = List.of("a", "b", "/", "-", "+", "\uff5e", "\ud83d\ude00");

    private ListObjectsV2Response list(String prefix, String delimiter) {
        return s3.sdk().listObjectsV2(list -> list.bucket(BUCKET).prefix(prefix).delimiter(delimiter));
    }

    private static String word(Random random, int minLength, int maxLength) {
        return random.ints(random.nextInt(minLength, maxLength + 1), 0, LETTERS.size())
                .mapToObj(LETTERS::get)
                .collect(Collectors.joining());
    }

    /** minio/minio#20682: pages with a delimiter other than a slash never ended. */
    @Test
    @Tag("property")
    void pagesAddUpToTheSortedKeys() {
        Random random = new Random(1);
        TreeSet<String> keys = Stream.generate(() -> word(random, 1, 4))
                .limit(60)
                .collect(Collectors.toCollection(() -> new TreeSet<>(BY_BYTES)));
        keys.forEach(key -> s3.put(key, ""));

        for (int round = 0; round < 30; round++) {
            String prefix = word(random, 0, 1);
            String delimiter = word(random, 0, 2);
            String after = word(random, 0, 2);
            List<String> expected = keys.stream()
                    .filter(key -> key.startsWith(prefix))
                    .map(key -> {
                        int cut = delimiter.isEmpty() ? -1 : key.indexOf(delimiter, prefix.length());
                        return cut < 0 ? key : key.substring(0, cut + delimiter.length());
                    })
                    .distinct()
                    .filter(entry -> BY_BYTES.compare(entry, after) > 0)
                    .toList();
            String query = "?prefix=" + Percent.encode(prefix) + "&delimiter=" + Percent.encode(delimiter)
                    + "&max-keys=" + random.nextInt(1, 20);

            assertThat(pages(
                            query + "&list-type=2&start-after=" + Percent.encode(after),
                            "continuation-token",
                            "",
                            "NextContinuationToken"))
                    .as(query)
                    .isEqualTo(expected);
            assertThat(pages(query, "marker", after, "NextMarker")).as(query).isEqualTo(expected);
            assertThat(pages(query + "&versions", "key-marker", after, "NextKeyMarker"))
                    .as(query)
                    .isEqualTo(expected);
        }
    }

    private List<String> pages(String query, String parameter, String first, String nextElement) {
        List<String> entries = new ArrayList<>();
        for (String marker = first; marker != null; ) {
            Response page = s3.to("GET", query + "&" + parameter + "=" + Percent.encode(marker))
                    .send()
                    .succeeded();
            Stream.concat(page.all("Key").stream(), page.all("CommonPrefixes><Prefix").stream())
                    .sorted(BY_BYTES)
                    .forEach(entries::add);
            marker = page.one("IsTruncated").equals("true") ? page.one(nextElement) : null;
        }
        return entries;
    }

    /** minio/minio#8605, #11463 and #15815: a folder object was missing from its own listing, or appeared as a prefix. */
    @Test
    void folderObjectIsListedAsAnObject() {
        s3.put("new/", "");
        s3.put("new/new/", "");

        assertThat(list("new/", "/").contents()).extracting(S3Object::key).containsExactly("new/");
        assertThat(list("new/", "/").commonPrefixes())
                .extracting(CommonPrefix::prefix)
                .containsExactly("new/new/");
        assertThat(list("new/", null).contents()).extracting(S3Object::key).containsExactly("new/", "new/new/");
    }

    /** minio/minio#21446 and #5686: a leading slash was not treated as part of the key. */
    @Test
    void leadingSlashIsPartOfTheKey() {
        s3.put("/a", "");
        s3.put("b", "");

        assertThat(list("", "/").commonPrefixes())
                .extracting(CommonPrefix::prefix)
                .containsExactly("/");
        assertThat(list("/", null).contents()).extracting(S3Object::key).containsExactly("/a");
    }

    /** minio/minio#17810 and seaweedfs/seaweedfs#10681: deleted objects and their prefixes stayed in listings. */
    @Test
    void deleteMarkerHidesTheKeyAndItsPrefix() {
        s3.put("old/a", "before versioning");
        s3.versioning("Enabled");
        s3.to("DELETE", "/old/a").send().succeeded();

        assertThat(list("", "/").keyCount()).isZero();
        assertThat(list("", null).keyCount()).isZero();
        assertThat(s3.to("GET", "?versions&delimiter=%2F").send().all("CommonPrefixes><Prefix"))
                .containsExactly("old/");
    }

    @Test
    @Tag("slow")
    void pageOfVeryLongKeysEndsEarlyAndLosesNone() {
        List<String> keys = IntStream.range(100, 360)
                .mapToObj(number -> number + "x".repeat(1021))
                .toList();
        keys.forEach(key -> s3.put(key, ""));

        assertThat(s3.keys()).hasSizeLessThan(keys.size());
        assertThat(pages("?list-type=2", "continuation-token", "", "NextContinuationToken"))
                .isEqualTo(keys);
    }

    @Test
    void limitsAndTokensAreChecked() {
        s3.put("a", "");

        assertThat(s3.to("GET", "?list-type=2&max-keys=0").send().all("IsTruncated"))
                .containsExactly("false");
        assertThat(s3.to("GET", "?list-type=2&max-keys=5000").send().one("MaxKeys"))
                .isEqualTo("1000");
        assertThat(s3.to("GET", "?list-type=2&max-keys=-1").send().outcome()).isEqualTo("400 InvalidArgument");
        assertThat(s3.to("GET", "?list-type=2&continuation-token=%21").send().outcome())
                .isEqualTo("400 InvalidArgument");
    }
}
