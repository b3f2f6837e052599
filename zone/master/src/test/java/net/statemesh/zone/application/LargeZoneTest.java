// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.util.Map;
import net.statemesh.api.application.Application;
import net.statemesh.api.project.Project;
import net.statemesh.api.project.ProjectSpec;
import net.statemesh.zone.cache.FilledCache;
import net.statemesh.zone.cache.ObjectKey;
import net.statemesh.zone.cache.ZoneCache;
import net.statemesh.zone.queue.WorkQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What one change costs the application controller among 1,000 applications. */
@Timeout(30)
class LargeZoneTest {
    private final FilledCache filled = new FilledCache();
    private final ZoneCache cache = filled.cache();

    @AfterEach
    void close() {
        filled.close();
    }

    @Test
    void aUdpPortIsAllocatedFromTheHoldersAloneIncludingAGrantThatTheCacheLacks() {
        WrittenApplications written = new WrittenApplications();
        Application cached = holding("app-1", 20_001);
        Application granted = holding("app-2", 20_002);
        FilledCache.put(cache.applications(), cached);
        written.wrote(granted);

        assertThat(written.holdingPorts(cache)).containsExactlyInAnyOrder(cached, granted);
    }

    @Test
    void theStatusOfAProjectWithoutQuotaReconcilesNoApplication() throws InterruptedException {
        WorkQueue<ObjectKey> queue = new WorkQueue<>();
        ApplicationTriggers triggers = new ApplicationTriggers(cache, queue);

        triggers.projectChanged(project("project-1", "ada"), project("project-1", "ada"));
        triggers.projectChanged(project("project-2", "ada"), project("project-2", "bob"));

        assertThat(queue.take().orElseThrow().namespace()).isEqualTo("project-2");
    }

    private static Application holding(String name, int port) {
        Application application = FilledCache.application("project-0", name, 2);
        application.setStatus(application.getStatus().withUdpPorts(Map.of("7777", port)));
        return application;
    }

    private static Project project(String name, String owner) {
        Project project = new Project();
        project.setMetadata(new ObjectMetaBuilder().withName(name).build());
        project.setSpec(ProjectSpec.ownedBy(owner));
        return project;
    }
}
