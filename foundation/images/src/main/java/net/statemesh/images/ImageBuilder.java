// SPDX-License-Identifier: Apache-2.0
package net.statemesh.images;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.zip.Deflater;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.machine.NativeCryptography;

/**
 * Builds an image for this machine's architecture from files. The same calls and contents give the same digest on every
 * machine with the same architecture and compression library. It is not thread-safe.
 */
public final class ImageBuilder {
    private final int compressionLevel;
    private final List<LayerContents> layers = new ArrayList<>();
    private final Map<String, String> environment = new TreeMap<>();
    private final Set<String> exposedPorts = new TreeSet<>();
    private List<String> entrypoint = List.of();
    private List<String> command = List.of();
    private String user = "";
    private String workingDirectory = "/";

    public ImageBuilder() {
        this(Deflater.DEFAULT_COMPRESSION);
    }

    private ImageBuilder(int compressionLevel) {
        this.compressionLevel = compressionLevel;
        layers.add(new LayerContents(compressionLevel));
    }

    /** Returns a builder for a large image that a user waits for. Its layers are slightly larger. */
    public static ImageBuilder withFastCompression() {
        return new ImageBuilder(Deflater.BEST_SPEED);
    }

    /** Adds a local file. It is read only when the image is packed, and must not change until then. */
    public ImageBuilder file(String path, Path source, int mode) {
        layers.getLast().file(path, source, mode);
        return this;
    }

    public ImageBuilder file(String path, byte[] content, int mode) {
        layers.getLast().file(path, content, mode);
        return this;
    }

    /** Adds a symbolic link; {@code target} is resolved inside the image. */
    public ImageBuilder link(String path, String target) {
        layers.getLast().link(path, target);
        return this;
    }

    /** Adds a directory. This is needed only if it is empty or its mode is not 0755. */
    public ImageBuilder directory(String path, int mode) {
        layers.getLast().directory(path, mode);
        return this;
    }

    /** Starts a new layer. Unchanged layers are stored and transferred only once. */
    public ImageBuilder nextLayer() {
        layers.add(new LayerContents(compressionLevel));
        return this;
    }

    ImageBuilder layer(LayerContents contents) {
        layers.add(contents);
        return this;
    }

    public ImageBuilder entrypoint(String... arguments) {
        entrypoint = List.of(arguments);
        return this;
    }

    public ImageBuilder command(String... arguments) {
        command = List.of(arguments);
        return this;
    }

    public ImageBuilder env(String name, String value) {
        if (name.isEmpty() || name.indexOf('=') >= 0) {
            throw new StateMeshException(
                    ImageErrors.INVALID,
                    "'" + name + "' cannot be the name of an environment variable: not empty and without '='.");
        }
        environment.put(name, value);
        return this;
    }

    /** Declares a TCP port that the application listens on, 1 to 65535. */
    public ImageBuilder expose(int port) {
        if (port < 1 || port > 0xFFFF) {
            throw new StateMeshException(ImageErrors.INVALID, "port " + port + " is not within 1 to 65535.");
        }
        exposedPorts.add(port + "/tcp");
        return this;
    }

    /** Sets a numeric user and group, such as {@code 65532:65532}, which needs no passwd file. */
    public ImageBuilder user(String userAndGroup) {
        user = userAndGroup;
        return this;
    }

    public ImageBuilder workingDirectory(String path) {
        workingDirectory = path;
        return this;
    }

    /** Packs the layers into files of a new temporary folder; close the image to delete it. */
    public OciImage build() {
        List<LayerContents> filled = layers();
        NativeCryptography.prepareFor(sizeBytes());
        Path spool = newSpool();
        List<Layer> packed = new ArrayList<>();
        boolean complete = false;
        try {
            for (LayerContents contents : filled) {
                packed.add(LayerPacking.pack(contents, spool.resolve("layer-" + packed.size())));
            }
            List<LayerDescriptor> descriptors =
                    packed.stream().map(Layer::descriptor).toList();
            byte[] config = OciJson.config(this, descriptors);
            OciImage image = new OciImage(spool, packed, config, OciJson.manifest(config, descriptors));
            complete = true;
            return image;
        } finally {
            if (!complete) {
                discard(spool, packed.size());
            }
        }
    }

    /** Returns the size of all files before compression. */
    long sizeBytes() {
        return layers.stream().mapToLong(LayerContents::sizeBytes).sum();
    }

    /** Returns the non-empty layers. */
    List<LayerContents> layers() {
        List<LayerContents> filled =
                layers.stream().filter(layer -> !layer.isEmpty()).toList();
        if (filled.isEmpty()) {
            throw new StateMeshException(ImageErrors.INVALID, "An image needs at least one file.");
        }
        return filled;
    }

    private static Path newSpool() {
        try {
            return Files.createTempDirectory("statemesh-image-");
        } catch (IOException e) {
            throw new StateMeshException(
                    ImageErrors.FOLDER,
                    "Cannot make a temporary folder below '" + System.getProperty("java.io.tmpdir") + "'.",
                    List.of(String.valueOf(e)),
                    List.of("free some space there, or set -Djava.io.tmpdir"),
                    e);
        }
    }

    /** Deletes the layer files up to and including the failed one. */
    private static void discard(Path spool, int lastLayer) {
        try {
            for (int layer = 0; layer <= lastLayer; layer++) {
                Files.deleteIfExists(spool.resolve("layer-" + layer));
            }
            Files.deleteIfExists(spool);
        } catch (IOException e) {
            System.getLogger(ImageBuilder.class.getName())
                    .log(System.Logger.Level.WARNING, "temporary folder stays: {0} ({1})", spool, e);
        }
    }

    Map<String, String> environment() {
        return environment;
    }

    Set<String> exposedPorts() {
        return exposedPorts;
    }

    List<String> entrypoint() {
        return entrypoint;
    }

    List<String> command() {
        return command;
    }

    String user() {
        return user;
    }

    String workingDirectory() {
        return workingDirectory;
    }
}
