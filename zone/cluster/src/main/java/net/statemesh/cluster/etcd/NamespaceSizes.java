// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cluster.etcd;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import net.statemesh.machine.BoundedHttpClient;

/**
 * Measures the Kubernetes objects in etcd by namespace, and reads a value only when it has changed. It calls the gRPC
 * API, because etcdctl would need a process for each read. Not thread-safe.
 */
public final class NamespaceSizes implements AutoCloseable {
    /** The keys of custom resources begin with their group, and those of Services have one more part too. */
    private static final Pattern NAMESPACED =
            Pattern.compile("/registry/(?:(?:services|[^/.]*\\.[^/]*)/)?+[^/]+/([^/]+)/[^/]+");

    private static final int PAGE_KEYS = 200;
    private static final int MAX_RESPONSE_BYTES = 8 << 20;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int FRAME_HEADER_BYTES = 5;

    // Field numbers from etcd's rpc.proto and kv.proto.
    private static final int KEY = 1;
    private static final int RANGE_END = 2;
    private static final int LIMIT = 3;
    private static final int SERIALIZABLE = 7;
    private static final int KEYS_ONLY = 8;
    private static final int KVS = 2;
    private static final int MORE = 3;
    private static final int MOD_REVISION = 3;
    private static final int DB_SIZE_IN_USE = 9;

    /** Is called again after a failure, because the client certificate may have been renewed. */
    @FunctionalInterface
    public interface Credentials {
        SSLContext load() throws IOException;
    }

    private record Measured(String namespace, long revision, long bytes) {}

    private final URI member;
    private final Credentials credentials;
    private volatile BoundedHttpClient http;
    private Map<String, Measured> known = Map.of();

    public NamespaceSizes(URI member, Credentials credentials) throws IOException {
        this.member = member;
        this.credentials = credentials;
        http = client(credentials.load());
    }

    private static BoundedHttpClient client(SSLContext tls) {
        return new BoundedHttpClient(options ->
                options.sslContext(tls).version(HttpClient.Version.HTTP_2).proxy(HttpClient.Builder.NO_PROXY));
    }

    /** Returns the bytes of the namespaces whose limit is less than the size of the whole database. */
    public Map<String, Long> measure(Map<String, Long> limits) throws IOException, InterruptedException {
        try {
            return scan(limits);
        } catch (IOException e) {
            http.close();
            http = client(credentials.load());
            throw e;
        }
    }

    private Map<String, Long> scan(Map<String, Long> limits) throws IOException, InterruptedException {
        long totalBytes = call("Maintenance/Status", new EtcdMessage()).number(DB_SIZE_IN_USE);
        Map<String, Measured> found = new HashMap<>();
        String key = "/registry/";
        boolean hasMore = limits.values().stream().anyMatch(limit -> limit < totalBytes);
        while (hasMore) {
            EtcdMessage page = range(new EtcdMessage()
                    .with(KEY, key + "\0")
                    .with(RANGE_END, "/registry0")
                    .with(LIMIT, PAGE_KEYS)
                    .with(KEYS_ONLY, 1));
            for (ByteString each : page.all(KVS)) {
                EtcdMessage entry = EtcdMessage.parse(each);
                key = entry.text(KEY);
                Matcher parts = NAMESPACED.matcher(key);
                if (parts.matches() && limits.getOrDefault(parts.group(1), Long.MAX_VALUE) < totalBytes) {
                    found.put(key, sizeOf(key, parts.group(1), entry.number(MOD_REVISION)));
                }
            }
            hasMore = page.number(MORE) != 0;
        }
        known = found;
        return found.values().stream().collect(Collectors.toMap(Measured::namespace, Measured::bytes, Long::sum));
    }

    private Measured sizeOf(String key, String namespace, long revision) throws IOException, InterruptedException {
        Measured before = known.get(key);
        if (before != null && before.revision() == revision) {
            return before;
        }
        List<ByteString> stored = range(new EtcdMessage().with(KEY, key)).all(KVS);
        return new Measured(
                namespace, revision, stored.isEmpty() ? 0 : stored.getFirst().size());
    }

    private EtcdMessage range(EtcdMessage request) throws IOException, InterruptedException {
        return call("KV/Range", request.with(SERIALIZABLE, 1));
    }

    private EtcdMessage call(String method, EtcdMessage request) throws IOException, InterruptedException {
        byte[] message = request.fields().toByteArray();
        ByteBuffer frame = ByteBuffer.allocate(FRAME_HEADER_BYTES + message.length)
                .put((byte) 0)
                .putInt(message.length)
                .put(message);
        byte[] body = http.send(
                        HttpRequest.newBuilder(member.resolve("/etcdserverpb." + method))
                                .header("Content-Type", "application/grpc")
                                .POST(HttpRequest.BodyPublishers.ofByteArray(frame.array()))
                                .build(),
                        MAX_RESPONSE_BYTES,
                        TIMEOUT)
                .body();
        if (body.length < FRAME_HEADER_BYTES || body[0] != 0) {
            throw new IOException("etcd at " + member + " refused the call " + method);
        }
        return EtcdMessage.parse(ByteString.copyFrom(body).substring(FRAME_HEADER_BYTES));
    }

    @Override
    public void close() {
        http.close();
    }
}
