// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.image;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.filter.FilteringParserDelegate;
import com.fasterxml.jackson.core.filter.JsonPointerBasedFilter;
import com.fasterxml.jackson.core.filter.TokenFilter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import net.statemesh.machine.Json;
import net.statemesh.machine.Sha256;
import net.statemesh.node.cri.wire.ImageServiceGrpc;
import net.statemesh.node.cri.wire.ImageSpec;
import net.statemesh.node.cri.wire.ImageStatusRequest;

/** An image's ID, which is the digest of its configuration, and the chain IDs of its layers, lowest first. */
record CachedImage(String id, List<String> layers) {
    private static final int MAX_CONFIG_BYTES = 2 << 20;
    private static final int MAX_LAYERS = 500;

    /** Streams the configuration, because its author chooses its size. */
    static CachedImage read(ImageServiceGrpc.ImageServiceBlockingStub images, String id) throws IOException {
        String info = images.withMaxInboundMessageSize(MAX_CONFIG_BYTES)
                .imageStatus(ImageStatusRequest.newBuilder()
                        .setImage(ImageSpec.newBuilder().setImage(id))
                        .setVerbose(true)
                        .build())
                .getInfoOrDefault("info", "{}");
        List<String> layers = new ArrayList<>();
        try (JsonParser diffIds = new FilteringParserDelegate(
                Json.standard().createParser(info),
                new JsonPointerBasedFilter("/imageSpec/rootfs/diff_ids"),
                TokenFilter.Inclusion.ONLY_INCLUDE_ALL,
                false)) {
            if (diffIds.nextToken() == null) {
                throw new IOException("containerd does not report the layers of " + id);
            }
            while (diffIds.nextToken() != null && diffIds.currentToken().isScalarValue()) {
                if (layers.size() == MAX_LAYERS) {
                    throw new IOException("the image has more than " + MAX_LAYERS + " layers");
                }
                layers.add(layers.isEmpty() ? diffIds.getText() : chain(layers.getLast(), diffIds.getText()));
            }
        }
        return new CachedImage(id, List.copyOf(layers));
    }

    /** Returns whether each layer is a snapshot on top of the previous one. */
    boolean isUnpackedIn(Map<String, String> parents) {
        return IntStream.range(0, layers.size())
                .allMatch(i -> (i == 0 ? "" : layers.get(i - 1)).equals(parents.get(layers.get(i))));
    }

    private static String chain(String parent, String diffId) {
        return "sha256:"
                + HexFormat.of().formatHex(Sha256.of((parent + " " + diffId).getBytes(StandardCharsets.UTF_8)));
    }
}
