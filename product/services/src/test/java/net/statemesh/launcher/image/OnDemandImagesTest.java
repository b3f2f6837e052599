// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.image;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import net.statemesh.zone.image.ServiceImages;
import org.junit.jupiter.api.Test;

class OnDemandImagesTest {
    private final ArrayDeque<Runnable> background = new ArrayDeque<>();
    private final AtomicInteger settled = new AtomicInteger();
    private final Runnable callback = settled::incrementAndGet;
    private long nowNanos;
    private String result = "registry/statemesh-objects@sha256:1";
    private final OnDemandImages images =
            new OnDemandImages(Map.of("objects", this::ensure), background::add, () -> nowNanos);

    @Test
    void anImageIsPreparedOnceForAllCallers() {
        assertThat(background).isEmpty();
        assertThat(find()).isEqualTo(new ServiceImages.Preparing());
        assertThat(find()).isEqualTo(new ServiceImages.Preparing());
        background.remove().run();

        assertThat(settled).hasValue(1);
        assertThat(find()).isEqualTo(new ServiceImages.Ready(result));
        assertThat(background).isEmpty();
    }

    @Test
    void aKnownImageStaysAvailableWhileItIsCheckedAgain() {
        String first = result;
        find();
        background.remove().run();
        nowNanos += OnDemandImages.RECHECK.toNanos();
        result = "registry/statemesh-objects@sha256:2";

        assertThat(find()).isEqualTo(new ServiceImages.Ready(first));
        background.remove().run();
        assertThat(find()).isEqualTo(new ServiceImages.Ready(result));
    }

    @Test
    void aFailureIsReportedAndRetriedAfterAPause() {
        result = "";
        find();
        background.remove().run();
        assertThat(find())
                .isInstanceOfSatisfying(
                        ServiceImages.Failed.class,
                        failed -> assertThat(failed.message()).contains("objects", "the disk is full"));
        assertThat(background).isEmpty();

        nowNanos += OnDemandImages.RETRY.toNanos();
        result = "repaired";
        assertThat(find()).isEqualTo(new ServiceImages.Preparing());
        background.remove().run();
        assertThat(find()).isEqualTo(new ServiceImages.Ready("repaired"));
        assertThat(settled).hasValue(2);
    }

    @Test
    void anUnknownNameStartsNothing() {
        assertThat(images.find("other", callback)).isInstanceOf(ServiceImages.Failed.class);
        assertThat(background).isEmpty();
    }

    private ServiceImages.State find() {
        return images.find("objects", callback);
    }

    private String ensure() throws IOException {
        if (result.isEmpty()) {
            throw new IOException("the disk is full");
        }
        return result;
    }
}
