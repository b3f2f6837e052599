// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.image;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import net.statemesh.api.access.ImageRepository;
import net.statemesh.node.cri.CriChannel;
import net.statemesh.node.cri.CriRuntime;
import net.statemesh.node.cri.ImageLayers;
import net.statemesh.node.cri.UnixServer;
import net.statemesh.node.cri.wire.ImageFsInfoRequest;
import net.statemesh.node.cri.wire.ImageFsInfoResponse;
import net.statemesh.node.cri.wire.ImageServiceGrpc;
import net.statemesh.node.cri.wire.ImageStatusRequest;
import net.statemesh.node.cri.wire.ImageStatusResponse;
import net.statemesh.node.cri.wire.ListImagesRequest;
import net.statemesh.node.cri.wire.ListImagesResponse;
import net.statemesh.node.cri.wire.PullImageRequest;
import net.statemesh.node.cri.wire.PullImageResponse;
import net.statemesh.node.cri.wire.RemoveImageRequest;
import net.statemesh.node.cri.wire.RemoveImageResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The kubelet's CRI image service. containerd gives cached content to any image that names its digest, so this proxy
 * reports an image only under the repositories that have served all of it.
 */
public final class ImageProxy {
    private static final Logger LOG = LoggerFactory.getLogger(ImageProxy.class);

    private final CriChannel containerd;
    private final Path root;
    private final String zoneRegistry;
    private final ImageServiceGrpc.ImageServiceBlockingStub images;
    private final ImageLayers snapshots;
    private final VerifiedImages verified;
    private final PullWatcher watcher;
    private final ScratchPull scratch;
    private final KubeletReplicas replicas;
    private final ActivePulls pulls = new ActivePulls();

    /** {@code root} is containerd's data folder, which also holds the record of verified images. */
    public ImageProxy(
            CriChannel containerd,
            Path root,
            String zoneRegistry,
            ScratchRuntime.Factory runtimes,
            DiskHeadroom.Source disk) {
        this.containerd = containerd;
        this.root = root;
        this.zoneRegistry = zoneRegistry;
        images = ImageServiceGrpc.newBlockingStub(containerd.channel());
        snapshots = new ImageLayers(containerd);
        CriRuntime runtime = new CriRuntime(containerd);
        verified = new VerifiedImages(root, runtime::images);
        replicas = new KubeletReplicas(runtime::image, runtime::observe);
        watcher = new PullWatcher(disk);
        scratch = new ScratchPull(runtimes, snapshots, watcher);
    }

    /** Accepts the images of a kubelet that has not used the proxy. Call it before that kubelet's first request. */
    public static void acceptCachedImages(Path root) throws IOException {
        VerifiedImages.acceptCache(root);
    }

    public UnixServer listen(Path socket) throws IOException {
        return UnixServer.start(socket, new Calls());
    }

    /** A refused or interrupted pull leaves its name in containerd, which cannot remove one name of an image through CRI. */
    private ImageStatusResponse status(ImageStatusRequest request) throws IOException {
        String reference = request.getImage().getImage();
        ImageStatusResponse response = images.imageStatus(request);
        String id = response.getImage().getId();
        // An admission policy keeps projects from naming an image by its ID.
        boolean isVisible = reference.equals(id)
                || isTrusted(reference)
                || verified.has(VerifiedImages.repositoryOf(reference), id);
        return isVisible ? response : ImageStatusResponse.getDefaultInstance();
    }

    private PullImageResponse pull(PullImageRequest request) throws InterruptedException {
        String reference = request.getImage().getImage();
        String repository = VerifiedImages.repositoryOf(reference);
        String project = request.getSandboxConfig().getMetadata().getNamespace();
        try (ActivePulls.Pull pull = pulls.begin(project, reference)) {
            // After an upgrade, this records the cache, so it must precede the first pull.
            Set<String> known = verified.layersOf(repository);
            CacheContents before = CacheContents.read(root, snapshots);
            PullImageResponse response = watcher.await(
                    ImageServiceGrpc.newFutureStub(containerd.channel()).pullImage(request), () -> {});
            if (isTrusted(reference) || verified.has(repository, response.getImageRef())) {
                return response;
            }
            CachedImage image = CachedImage.read(images, response.getImageRef());
            if (!image.isUnpackedIn(snapshots.parents())) {
                throw new IOException("its layers do not match its configuration");
            }
            List<String> base =
                    image.layers().stream().takeWhile(known::contains).toList();
            if (pull.hasOverlapped() || before.mayHaveSupplied(image, base)) {
                scratch.require(request, image, base);
            }
            verified.add(repository, image);
            return response;
        } catch (ExecutionException e) {
            throw Status.fromThrowable(e).asRuntimeException(Status.trailersFromThrowable(e));
        } catch (IOException e) {
            LOG.warn("event=image-not-verified project={} image={}", project, reference);
            throw Status.FAILED_PRECONDITION
                    .withDescription("the image " + reference + " could not be verified: " + e.getMessage())
                    .withCause(e)
                    .asRuntimeException();
        }
    }

    /** Only the node's operator or the zone's administrator can create these images. */
    private boolean isTrusted(String reference) {
        ImageName name = ImageName.of(reference);
        return name.registry().equals("localhost")
                || (name.registry().equals(zoneRegistry) && new ImageRepository(name.path()).isShared());
    }

    /** Unknown fields, deadlines and cancellations pass through. */
    private final class Calls extends ImageServiceGrpc.ImageServiceImplBase {
        @Override
        public void pullImage(PullImageRequest request, StreamObserver<PullImageResponse> response) {
            respond(response, () -> replicas.checked(request, pull(replicas.asFirstRun(request))));
        }

        @Override
        public void imageStatus(ImageStatusRequest request, StreamObserver<ImageStatusResponse> response) {
            respond(response, () -> replicas.checked(request, status(request)));
        }

        @Override
        public void listImages(ListImagesRequest request, StreamObserver<ListImagesResponse> response) {
            respond(response, () -> images.listImages(request));
        }

        @Override
        public void removeImage(RemoveImageRequest request, StreamObserver<RemoveImageResponse> response) {
            respond(response, () -> images.removeImage(request));
        }

        @Override
        public void imageFsInfo(ImageFsInfoRequest request, StreamObserver<ImageFsInfoResponse> response) {
            respond(response, () -> images.imageFsInfo(request));
        }

        private <T> void respond(StreamObserver<T> response, Callable<T> call) {
            containerd.forgetFailure();
            try {
                response.onNext(call.call());
                response.onCompleted();
            } catch (StatusRuntimeException e) {
                response.onError(e);
            } catch (Exception e) {
                response.onError(Status.INTERNAL.withDescription(e.toString()).asRuntimeException());
            }
        }
    }
}
