// SPDX-License-Identifier: Apache-2.0
package net.statemesh.s3;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;

/** Sends every request to the test's store, so that even a broken guard cannot contact the host in a URL. */
final class ReroutedConnection extends TestConnection {
    /** The URLs that the client meant to request. */
    final List<URI> requested = new CopyOnWriteArrayList<>();

    private final ScriptedStore store;

    ReroutedConnection(ScriptedStore store) {
        this.store = store;
    }

    /** Opens a folder, and writes an object named {@code one}. */
    void write(String url, S3Access access, boolean privateEndpoints) throws IOException {
        try (S3Folder folder = new S3Folder("backup URL", url, access, privateEndpoints, this)) {
            folder.put("one", new byte[1]);
        }
    }

    @Override
    protected SdkHttpClient build(UrlConnectionHttpClient.Builder http) {
        return UrlConnectionHttpClient.create(uri -> {
            requested.add(uri);
            try {
                return (HttpURLConnection)
                        URI.create(store.endpoint() + uri.getRawPath()).toURL().openConnection(Proxy.NO_PROXY);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }
}
