// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import net.statemesh.acceptance.InternetBucket;
import net.statemesh.acceptance.Replicas;
import net.statemesh.acceptance.Shell;

/** Two replicas on different nodes share an encrypted file system in the owner's own bucket. */
final class FilesJourney extends Journey implements Journey.WithFinish {
    /** A file of this size goes to the bucket, and not only to the metadata volume. */
    private static final String WRITE = """
            busybox dd if=/dev/urandom of=/data/secret-name bs=64k count=16 conv=fsync
            busybox sha256sum /data/secret-name
            """;

    /**
     * The caches can serve a read while the metadata service is being replaced. A change needs the service, whose
     * replacement on a busy zone can take longer than the two minutes for which a mount waits.
     */
    private static final String CHECK = "busybox touch /data/checked; busybox sha256sum /data/secret-name";

    private String checksum;
    private int entries;

    FilesJourney(Customer customer) {
        super(customer);
    }

    @Override
    void perform() {
        InternetBucket bucket = createFileSystem();
        deployPage("web", "web", "--replicas=2", "--shared=media:/data");
        assertThat(Replicas.readyOn(owner(), "web")).hasSize(2).doesNotHaveDuplicates();

        checksum = exec(owner(), "web", WRITE).succeeded();

        assertThat(bucket.listing()).contains("<Key>" + customer.name() + "/").doesNotContain("secret-name");
    }

    /** Creates the file system {@code media}, and returns its bucket. */
    InternetBucket createFileSystem() {
        InternetBucket bucket = setup.outsideBucket();
        InternetBucket.withKeys(owner().shell())
                .with("STATEMESH_FILES_PASSPHRASE", "a passphrase for a test")
                .run(
                        owner().program(),
                        "files",
                        "create",
                        "media",
                        "--bucket",
                        bucket.url("/" + customer.name()),
                        Shell.LONG_TIMEOUT)
                .succeeded();
        return bucket;
    }

    /** This step comes last, because the upgrade test performs the journey with a release that lacks the refusal. */
    @Override
    public void finish() {
        assertThat(InternetBucket.withKeys(owner().shell())
                        .run(
                                owner().program(),
                                "files",
                                "rebuild",
                                "drill",
                                "--bucket",
                                setup.outsideBucket().url("/" + customer.name()))
                        .err())
                .contains("in use by the file system 'media'");
    }

    /** Each check also appends an entry in one replica, which the other one must see. */
    @Override
    void verify() {
        eventually(() -> assertThat(Replicas.ready(owner(), "web"))
                .hasSize(2)
                .allSatisfy(
                        pod -> assertThat(exec(owner(), pod, CHECK).succeeded()).isEqualTo(checksum)));
        List<JsonNode> replicas = awaitReplicas(owner(), "web", 2);
        entries++;
        exec(owner(), replicas.getFirst(), "echo entry >>/data/log").succeeded();
        assertThat(exec(owner(), replicas.getLast(), "cat /data/log").succeeded())
                .isEqualTo("entry\n".repeat(entries));
    }
}
