// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.cluster;

import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.ChannelOption;
import io.netty.channel.epoll.EpollDomainSocketChannel;
import io.netty.channel.unix.DomainSocketAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import net.statemesh.block.catalog.Command;
import net.statemesh.block.catalog.VolumeState;
import net.statemesh.csi.v1.Csi;
import net.statemesh.csi.v1.NodeGrpc;
import net.statemesh.identity.AlternativeNames;
import net.statemesh.identity.CertificateAuthority;
import net.statemesh.identity.Subject;
import net.statemesh.identity.Usage;
import net.statemesh.storage.StorageConfig;
import net.statemesh.storage.StorageService;
import net.statemesh.storage.catalog.CatalogClient;
import net.statemesh.storage.catalog.Directory;
import net.statemesh.storage.catalog.Question;
import net.statemesh.storage.catalog.View;
import net.statemesh.storage.catalog.Voter;
import net.statemesh.storage.head.AttachedVolume;
import net.statemesh.storage.head.VolumeKey;
import net.statemesh.storage.mount.CsiDriver;
import net.statemesh.storage.mount.NodeMachine;
import net.statemesh.storage.wire.Credentials;
import net.statemesh.storage.wire.Endpoint;
import net.statemesh.storage.wire.Transport;

/** The storage of a zone: TLS, Ratis and files are real; the controller is whoever uses this. Nodes count from 1, and the first three vote. */
public final class LoopbackZone implements AutoCloseable {
    public static final Duration PATIENCE = Duration.ofMinutes(2);

    private static final SecureRandom RANDOM = new SecureRandom();

    private final Path folder;
    private final int size;
    private final String network = "127.%d.%d.".formatted(RANDOM.nextInt(100, 250), RANDOM.nextInt(250));
    private final CertificateAuthority authority =
            CertificateAuthority.create("zone", List.of(), Duration.ofDays(2), Clock.systemUTC(), RANDOM);
    private final Map<Integer, StorageService> running = new ConcurrentHashMap<>();
    private final Transport transport;
    private final CatalogClient catalog;

    private final NodeMachine machine;
    private volatile Directory directory;

    public LoopbackZone(Path folder, int size) throws IOException {
        this(folder, size, NodeMachine.VIRTUAL);
    }

    /** On the folder of an earlier one it has that one's volumes, at other addresses. */
    public LoopbackZone(Path folder, int size, NodeMachine machine) throws IOException {
        this.machine = machine;
        this.folder = folder;
        this.size = size;
        directory = Directory.ofFounders(voters(), controllerAddress());
        authority.store(folder.resolve("ca.crt"), folder.resolve("ca.key"));
        transport = new Transport(credentials(new Subject(Credentials.CONTROLLER)));
        catalog = new CatalogClient(transport, voters());
        for (int node = 1; node <= size; node++) {
            start(node);
        }
    }

    public static String name(int node) {
        return "node-" + node;
    }

    /** Good for every address of the zone. */
    public Credentials credentials(Subject subject) {
        String file = UUID.randomUUID().toString();
        Credentials credentials =
                new Credentials(folder.resolve(file + ".crt"), folder.resolve(file + ".key"), folder.resolve("ca.crt"));
        List<InetAddress> addresses = IntStream.rangeClosed(1, size)
                .mapToObj(node -> InetAddress.ofLiteral(network + node))
                .toList();
        authority
                .issue(subject, new AlternativeNames(List.of(), addresses), Usage.CLIENT_AND_SERVER, Duration.ofDays(1))
                .store(credentials.certificate(), credentials.key());
        return credentials;
    }

    public String address(int node, int port) {
        return network + node + ":" + port;
    }

    public String controllerAddress() {
        return address(1, 10_273);
    }

    public List<Endpoint> nodes() {
        return IntStream.rangeClosed(1, size)
                .mapToObj(node -> new Endpoint(name(node), address(node, 10_270)))
                .toList();
    }

    public List<Voter> voters() {
        return voters(1, 2, 3);
    }

    /** As the controller of a cluster does. */
    public void publish(List<Voter> voters, List<Voter> next) {
        publish(new Directory(voters, next, false, controllerAddress()));
    }

    public void publish(Directory next) {
        directory = next;
        catalog.follow(directory);
    }

    public List<Voter> voters(int... nodes) {
        return IntStream.of(nodes)
                .mapToObj(node -> new Voter(name(node), nodes().get(node - 1).address(), address(node, 10_271)))
                .toList();
    }

    public Path folder(int node) {
        return folder.resolve(name(node));
    }

    public void start(int node) throws IOException {
        start(node, 0);
    }

    public void start(int node, long reservedBytes) throws IOException {
        running.put(
                node,
                new StorageService(
                        new StorageConfig(
                                name(node),
                                nodes().get(node - 1).address(),
                                "",
                                folder(node),
                                reservedBytes,
                                folder.resolve("run-" + node),
                                folder.resolve("plugins-" + node),
                                credentials(new Subject(Credentials.commonName(name(node)))),
                                voters(),
                                controllerAddress()),
                        () -> directory,
                        machine));
    }

    public void stop(int node) {
        Objects.requireNonNull(running.remove(node)).close();
    }

    public StorageService service(int node) {
        return Objects.requireNonNull(running.get(node));
    }

    /** As the controller, and once the voters have a leader. */
    public View ask(Question question) throws IOException, InterruptedException {
        return catalog.insist(question);
    }

    public VolumeState state(String volume) throws IOException, InterruptedException {
        return ask(new Question.LookUp(volume)).find(volume).orElseThrow();
    }

    public void create(String volume, long sizeBytes, int copies, String key) throws IOException, InterruptedException {
        ask(new Question.Decide(
                new Command.Create(volume, sizeBytes, copies, false, new VolumeKey(key).check(), false, "")));
    }

    public AttachedVolume attach(int node, String volume, String key) throws IOException, InterruptedException {
        return service(node)
                .heads()
                .attach(volume, new VolumeKey(key), RANDOM.nextLong() | 1, false)
                .awaitReady(PATIENCE);
    }

    /** Mounts a volume through the node's CSI driver. This needs root. */
    public void stage(int node, String volume, String key, Path point) {
        callDriver(
                node,
                driver -> driver.nodeStageVolume(Csi.StageRequest.newBuilder()
                        .setVolumeId(volume)
                        .setStagingTargetPath(point.toString())
                        .setVolumeCapability(
                                Csi.Capability.newBuilder().setMount(Csi.Capability.Mount.getDefaultInstance()))
                        .putSecrets(CsiDriver.KEY, key)
                        .build()));
    }

    public void unstage(int node, String volume, Path point) {
        callDriver(
                node,
                driver -> driver.nodeUnstageVolume(Csi.VolumeAtPath.newBuilder()
                        .setVolumeId(volume)
                        .setPath(point.toString())
                        .build()));
    }

    private void callDriver(int node, Consumer<NodeGrpc.NodeBlockingStub> call) {
        Path socket = folder.resolve("plugins-" + node, CsiDriver.NAME + ".sock");
        ManagedChannel channel = NettyChannelBuilder.forAddress(new DomainSocketAddress(socket.toFile()))
                .channelType(EpollDomainSocketChannel.class)
                .eventLoopGroup(transport.loop())
                .withOption(ChannelOption.SO_KEEPALIVE, null)
                .usePlaintext()
                .build();
        try {
            call.accept(NodeGrpc.newBlockingStub(channel));
        } finally {
            channel.shutdownNow();
        }
    }

    public static byte[] read(AttachedVolume volume, long offset, int length) {
        return CompletableFuture.completedFuture(offset)
                .thenComposeAsync(at -> volume.read(at, length), volume.loop())
                .orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS)
                .join();
    }

    public static CompletableFuture<?> write(AttachedVolume volume, long offset, byte[] bytes) {
        return CompletableFuture.completedFuture(offset)
                .thenComposeAsync(at -> volume.write(at, bytes), volume.loop())
                .orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    }

    @Override
    public void close() {
        List.copyOf(running.keySet()).forEach(this::stop);
        transport.close();
    }
}
