// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Clock;
import net.statemesh.api.volume.VolumeNames;
import net.statemesh.api.volume.VolumeStatus;
import net.statemesh.block.catalog.Command;
import net.statemesh.storage.catalog.Directory;
import net.statemesh.storage.catalog.Question;
import net.statemesh.volumes.backup.Bucket;
import org.junit.jupiter.api.Test;

class SleepingNodesTest extends VolumeFixture implements Membership {
    private volatile boolean haveStarted;

    @Test
    void claimWaitsForItsNodesWithoutAnError() throws Exception {
        String id = VolumeNames.idOfClaim(client.resource(claim("first", "1Mi").build())
                .create()
                .getMetadata()
                .getUid());

        VolumeStatus waiting = awaitStatus(id, status -> status != null);
        assertThat(waiting.phase()).isEqualTo(VolumeStatus.Phase.PENDING);
        assertThat(waiting.message()).isEmpty();
        assertThat(zone.ask(new Question.LookUp(id)).volumes()).isEmpty();

        haveStarted = true;
        assertThat(awaitBound("first")).isEqualTo(id);
    }

    @Override
    VolumeController controller(VolumesConfig config, Bucket.Opener buckets, Clock clock) throws IOException {
        return new VolumeController(config.address(), config.credentials(), this, client, buckets, clock);
    }

    @Override
    public Directory directory() {
        return Directory.ofFounders(zone.voters(), zone.controllerAddress());
    }

    @Override
    public int nodes() {
        return zone.nodes().size();
    }

    @Override
    public boolean requestNodes(Command.Create volume) {
        return haveStarted;
    }
}
