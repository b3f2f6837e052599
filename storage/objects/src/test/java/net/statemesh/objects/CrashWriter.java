// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects;

import static net.statemesh.objects.TestServer.BUCKET;
import static net.statemesh.objects.TestServer.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * A client that changes its own keys one request at a time, and remembers what the server has acknowledged. Content is named by a seed,
 * from which its size and bytes follow.
 */
final class CrashWriter {
    static final String VERSIONED = "history";
    private static final int KEYS = 4;
    private static final int ABSENT = -1;

    /** An upload whose only part was acknowledged. It can be completed after any number of crashes. */
    private record Upload(String key, int seed, String target, String etag) {}

    /** The server did not acknowledge a request. */
    private static final class Unacknowledged extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    private final Random random;
    private final List<String> keys;
    /** The acknowledged content of each key, followed by that of a request whose outcome is unknown. */
    private final Map<String, List<Integer>> allowed = new HashMap<>();

    private final List<Map.Entry<String, Integer>> versions = new ArrayList<>();
    private int verifiedVersions;
    private Upload upload;
    private InetSocketAddress server;

    CrashWriter(int number) {
        random = new Random(number);
        keys = IntStream.range(0, KEYS)
                .mapToObj(key -> "/" + BUCKET + "/" + number + "-" + key)
                .toList();
        keys.forEach(key -> allowed.put(key, List.of(ABSENT)));
    }

    /** Half of the contents lie in the database, and half in data files. */
    private static byte[] content(int seed) {
        return bytes(seed, seed % 2 == 0 ? seed % 9_000 : 65_000 + seed % 200_000);
    }

    /** Writes until a request fails. Every refusal that is not a server error is a fault. */
    void writeUntilCrash(InetSocketAddress address, Runnable acknowledged) {
        server = address;
        try {
            while (true) {
                write(keys.get(random.nextInt(KEYS)), random.nextInt(Integer.MAX_VALUE));
                acknowledged.run();
            }
        } catch (Unacknowledged | UncheckedIOException e) {
            // The server has crashed.
        }
    }

    private void write(String key, int seed) {
        String source = keys.get(random.nextInt(KEYS));
        int kind = random.nextInt(10);
        if (kind == 0) {
            change(key, ABSENT, request("DELETE", key));
        } else if (kind == 1 && !source.equals(key) && allowed.get(source).getFirst() != ABSENT) {
            change(key, allowed.get(source).getFirst(), request("PUT", key).headers("x-amz-copy-source", source));
        } else if (kind == 2 && upload == null) {
            String target =
                    key + "?uploadId=" + send(request("POST", key + "?uploads")).one("UploadId");
            upload = new Upload(
                    key,
                    seed,
                    target,
                    send(request("PUT", target + "&partNumber=1").body(content(seed)))
                            .header("etag"));
        } else if (kind == 2) {
            complete();
        } else if (kind < 6) {
            String target = key.replace(BUCKET, VERSIONED);
            versions.add(Map.entry(
                    target + "?versionId="
                            + send(request("PUT", target).body(content(seed))).versionId(),
                    seed));
        } else {
            change(key, seed, request("PUT", key).body(content(seed)));
        }
    }

    private void complete() {
        change(
                upload.key,
                upload.seed,
                request("POST", upload.target)
                        .body("<CompleteMultipartUpload><Part><PartNumber>1</PartNumber><ETag>" + upload.etag
                                + "</ETag></Part></CompleteMultipartUpload>"));
        upload = null;
    }

    private void change(String key, int seed, Request request) {
        allowed.put(key, List.of(allowed.get(key).getFirst(), seed));
        send(request);
        allowed.put(key, List.of(seed));
    }

    private Response send(Request request) {
        Response response = request.send();
        if (response.status() == 0 || response.status() >= 500) {
            throw new Unacknowledged();
        }
        return response.succeeded();
    }

    private Request request(String method, String target) {
        return new Request(server, Instant.now(), method, target).as(TestServer.ADMIN);
    }

    /** Checks every key, and the versions since the last check. What a client has read once must not change in a later crash. */
    void verify(InetSocketAddress address) {
        server = address;
        for (String key : keys) {
            Response response = request("GET", key).send();
            List<Integer> found = allowed.get(key).stream()
                    .filter(seed -> holds(response, seed))
                    .limit(1)
                    .toList();
            assertThat(found)
                    .withFailMessage(
                            "%s has status %d and %d bytes, and is none of %s.",
                            key, response.status(), response.body().length, allowed.get(key))
                    .isNotEmpty();
            allowed.put(key, found);
        }
        for (Map.Entry<String, Integer> version : versions.subList(verifiedVersions, versions.size())) {
            assertThat(holds(request("GET", version.getKey()).send(), version.getValue()))
                    .as("%s is intact", version)
                    .isTrue();
        }
        verifiedVersions = versions.size();
        if (upload != null) {
            complete();
        }
    }

    void verifyEverything(InetSocketAddress address) {
        verifiedVersions = 0;
        verify(address);
    }

    private static boolean holds(Response response, int seed) {
        return seed == ABSENT
                ? response.outcome().equals("404 NoSuchKey")
                : response.status() == 200 && Arrays.equals(response.body(), content(seed));
    }
}
