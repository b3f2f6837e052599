// SPDX-License-Identifier: Apache-2.0
package net.statemesh.builder;

import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.Objects;
import net.statemesh.cli.build.protocol.BuilderPod;

/** What the builder's image has to contain, besides Java and the jars. */
public final class PodFiles {
    public static final String BUSYBOX = "/bin/busybox";
    public static final String SETPRIV = "/usr/bin/setpriv";

    private PodFiles() {}

    /** The contents of the shell scripts, by their paths in the image. */
    public static Map<String, byte[]> scripts() throws IOException {
        return Map.of(BuilderPod.HOLD, resource("hold"), BuilderPod.CONNECT, resource("connect"));
    }

    private static byte[] resource(String name) throws IOException {
        try (InputStream content = Objects.requireNonNull(PodFiles.class.getResourceAsStream(name))) {
            return content.readAllBytes();
        }
    }
}
