// SPDX-License-Identifier: Apache-2.0
package net.statemesh.s3;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import software.amazon.awssdk.retries.api.BackoffStrategy;

/** A connection that never queries DNS, and that records its pauses instead of making them. */
class TestConnection extends S3Connection {
    static final S3Access ACCESS = new S3Access("eu-west-1", "writer", "secret-key");

    final List<Duration> pauses = new CopyOnWriteArrayList<>();
    final List<String> resolved = new CopyOnWriteArrayList<>();

    private final Map<String, List<InetAddress>> names = new ConcurrentHashMap<>();

    /** Opens the folder {@code db} in the bucket {@code vault} of a store, with the product's own HTTP client. */
    S3Folder open(ScriptedStore store, S3Access access) throws IOException {
        return new S3Folder("backup URL", store.url(), access, true, this);
    }

    void define(String host, String... addresses) {
        names.put(host, Stream.of(addresses).map(InetAddress::ofLiteral).toList());
    }

    @Override
    protected InetAddress[] resolve(String host) throws UnknownHostException {
        resolved.add(host);
        if (names.containsKey(host)) {
            return names.get(host).toArray(InetAddress[]::new);
        }
        try {
            return new InetAddress[] {InetAddress.ofLiteral(host)};
        } catch (IllegalArgumentException _) {
            throw new UnknownHostException(host);
        }
    }

    @Override
    protected BackoffStrategy backoff(boolean isThrottled) {
        BackoffStrategy real = super.backoff(isThrottled);
        return attempt -> {
            if (attempt > 1) {
                pauses.add(real.computeDelay(attempt));
            }
            return Duration.ZERO;
        };
    }
}
