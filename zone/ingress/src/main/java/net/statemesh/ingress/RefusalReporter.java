// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.EventBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import java.util.UUID;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.Reason;
import net.statemesh.daemon.Daemon;
import net.statemesh.ingress.limit.Refusals;

/**
 * Reports rejected clients as Events on the Application or Ingress. Repeats increase an Event's count, so a flood
 * creates few Events.
 */
final class RefusalReporter implements AutoCloseable {
    private static final Duration PERIOD = Duration.ofSeconds(2);
    /** Per period. Further writes are deferred. */
    private static final int MAX_WRITES = 20;

    private static final int MAX_REMEMBERED = 4096;
    /** Per application and hour. Further clients are aggregated as "others". */
    private static final int MAX_EVENTS = 50;

    /** A longer Ingress name is omitted from the Event's name. */
    private static final int MAX_NAME_CHARS = 200;

    private static final Duration HOUR = Duration.ofHours(1);

    private final KubernetesClient client;
    private final Refusals refusals;
    private final String router;
    private final Clock clock;
    private final Map<Refusals.Refused, Long> totals = new HashMap<>();
    private final Map<String, Integer> eventsOfApplication = new HashMap<>();
    private final SequencedSet<Refusals.Refused> unwritten = new LinkedHashSet<>();
    private final Daemon daemon;
    private Instant since;

    /** The {@code router} name must be unique among routers. */
    RefusalReporter(KubernetesClient client, Refusals refusals, String router, Clock clock) {
        this.client = client;
        this.refusals = refusals;
        this.router = router;
        this.clock = clock;
        since = clock.instant();
        daemon = Daemon.start("refusals", Set.of(KubernetesClientException.class), this::report);
    }

    private Duration report() {
        if (clock.instant().isAfter(since.plus(HOUR))) {
            since = clock.instant();
            totals.clear();
            eventsOfApplication.clear();
            unwritten.clear();
        }
        refusals.take().forEach(this::count);
        for (int i = 0; i < MAX_WRITES && !unwritten.isEmpty(); i++) {
            write(unwritten.removeFirst());
        }
        return PERIOD;
    }

    private void count(Refusals.Refused refused, long times) {
        boolean isNamed = totals.containsKey(refused)
                || (totals.size() < MAX_REMEMBERED
                        && eventsOfApplication.merge(refused.project() + "/" + refused.application(), 1, Integer::sum)
                                <= MAX_EVENTS);
        Refusals.Refused key = isNamed ? refused : refused.ofOthers();
        totals.merge(key, times, Long::sum);
        unwritten.add(key);
    }

    private void write(Refusals.Refused refused) {
        boolean isIngress = refused.application().contains("/");
        String about = refused.application().substring(refused.application().indexOf('/') + 1);
        Event event = new EventBuilder()
                .withNewMetadata()
                .withNamespace(refused.project())
                .withName((about.length() > MAX_NAME_CHARS ? "ingress" : about) + ".refused."
                        + UUID.nameUUIDFromBytes((router + since + refused).getBytes(StandardCharsets.UTF_8)))
                .endMetadata()
                .withNewInvolvedObject()
                .withApiVersion(isIngress ? "networking.k8s.io/v1" : ApiGroup.API_VERSION)
                .withKind(isIngress ? "Ingress" : "Application")
                .withNamespace(refused.project())
                .withName(about)
                .endInvolvedObject()
                .withType("Warning")
                .withReason(Reason.TRAFFIC_REFUSED)
                .withMessage(refused.client() + ": " + refused.why())
                .withCount((int) Math.min(totals.getOrDefault(refused, 0L), Integer.MAX_VALUE))
                .withLastTimestamp(
                        clock.instant().truncatedTo(ChronoUnit.SECONDS).toString())
                .withNewSource(router, null)
                .build();
        try {
            client.resource(event)
                    .patch(
                            PatchContext.of(PatchType.JSON_MERGE),
                            client.getKubernetesSerialization().asJson(event));
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
                throw e;
            }
            client.resource(event).create();
        }
    }

    @Override
    public void close() {
        daemon.close();
    }
}
