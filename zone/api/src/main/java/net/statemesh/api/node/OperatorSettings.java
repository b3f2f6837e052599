// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.node;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.Quantities;
import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.ErrorKind;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.machine.DnsNames;
import net.statemesh.machine.Json;
import org.jspecify.annotations.Nullable;

/**
 * The limits that an operator sets for a node. They are stored on the node. Those that affect scheduling are published on the node's
 * Lease, because every node can read all Nodes but only its own Lease.
 */
public final class OperatorSettings {
    public static final ErrorCode INVALID = new ErrorCode("SM-OPERATOR-001", ErrorKind.USER);
    public static final String FILE = "settings.json";
    public static final String ANNOTATION = ApiGroup.GROUP + "/operator-settings";

    /** Marks a Node whose Lease must have the {@link #ANNOTATION}. Nodes without limits have it too, so it reveals nothing. */
    public static final String PUBLISHES_ANNOTATION = ApiGroup.GROUP + "/publishes-settings";

    public static final String ISOLATION = "require-isolation";
    public static final String EGRESS = "egress";
    public static final String BANDWIDTH = "bandwidth";
    public static final String MONTHLY_TRAFFIC = "monthly-traffic";
    public static final String DISK = "disk";
    public static final String REFUSED_PROJECTS = "refuse-projects";
    public static final String REFUSED_IMAGES = "refuse-images";

    /** A published key, and the file with which the network service requests it. */
    public static final String TRAFFIC_EXHAUSTED = "traffic-exhausted";

    /** A published key: {@link #DISK_FULL} stops new pods, and {@link #DISK_EXCEEDED} also moves replicas away. */
    public static final String DISK_STATE = "disk-state";

    public static final String DISK_FULL = "full";
    public static final String DISK_EXCEEDED = "exceeded";

    /** The end of a maintenance pause, in RFC 3339. */
    public static final String PAUSED_UNTIL = "paused-until";

    public static final Duration MAX_PAUSE = Duration.ofHours(4);

    private static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(5);
    private static final String UNCONFIRMED = "unconfirmed";
    private static final String LOST = "lost";
    private static final int MAX_REFUSED = 50;
    private static final int MAX_PUBLISHED_CHARS = 32_768;
    private static final Pattern AMOUNT = Pattern.compile("\\d{1,16}(\\.\\d{1,3})?([KMGTP]i|[kMGTP])?");
    private static final Pattern DIGEST = Pattern.compile("sha256:[0-9a-f]{64}");
    private static final Pattern IMAGE =
            Pattern.compile("(?!sha256:)[a-z0-9][-\\w.:/]{0,254}(?<![:/])(@" + DIGEST + ")?");

    public static final OperatorSettings NONE = new OperatorSettings(Map.of());

    private final Map<String, String> values;
    private final Isolation isolation;
    private final Set<String> refused;

    /** Validates the values, whose keys are option names without the leading dashes. An empty value is the same as none. */
    public OperatorSettings(Map<String, String> given) {
        Map<String, String> present = new TreeMap<>(given);
        present.values().removeIf(String::isEmpty);
        values = Collections.unmodifiableMap(present);
        String required = values.getOrDefault(ISOLATION, "none");
        isolation = Stream.of(Isolation.values())
                .filter(each -> each.word().equals(required))
                .findFirst()
                .orElseThrow(() -> invalid(ISOLATION, required, "none, user-namespace or sandbox"));
        String egress = values.getOrDefault(EGRESS, "direct");
        if (!Set.of("direct", "zone").contains(egress)) {
            throw invalid(EGRESS, egress, "direct or zone");
        }
        requireAmount(BANDWIDTH, "bits per second", "1M", "1T");
        requireAmount(MONTHLY_TRAFFIC, "bytes", "1M", "1P");
        requireAmount(DISK, "bytes", "1Mi", "1Pi");
        refused = Stream.concat(
                        list(REFUSED_PROJECTS).map(OperatorSettings::project),
                        list(REFUSED_IMAGES).map(OperatorSettings::image))
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Reads a node's {@link #FILE} as {@link SettingsFile#read} does. */
    public static OperatorSettings read(Path file) throws IOException {
        return SettingsFile.read(file).map(SettingsFile::settings).orElse(NONE);
    }

    /** Like {@link #of(Lease)}, but a node whose published settings are lost gets no new pods. */
    public static OperatorSettings of(@Nullable Node node, @Nullable Lease lease) {
        boolean publishes = node != null && ObjectMetadata.annotations(node).containsKey(PUBLISHES_ANNOTATION);
        return publishes && textOf(lease).isEmpty() ? NONE.unconfirmed() : of(lease);
    }

    /** Reads what a node has published. If that is invalid, the node gets no new pods. */
    public static OperatorSettings of(@Nullable Lease lease) {
        return ofPublished(textOf(lease));
    }

    public static OperatorSettings ofPublished(String text) {
        return text.isEmpty()
                ? NONE
                : Optional.of(text)
                        .filter(each -> each.length() <= MAX_PUBLISHED_CHARS)
                        .flatMap(each -> parse(Json.treeOrMissing(each)))
                        .orElseGet(NONE::unconfirmed);
    }

    public static String textOf(@Nullable Lease lease) {
        return lease == null ? "" : ObjectMetadata.annotations(lease).getOrDefault(ANNOTATION, "");
    }

    private static Optional<OperatorSettings> parse(JsonNode object) {
        if (!object.isObject() || !object.valueStream().allMatch(JsonNode::isTextual)) {
            return Optional.empty();
        }
        try {
            return Optional.of(new OperatorSettings(object.propertyStream()
                    .collect(Collectors.toMap(
                            Map.Entry::getKey, each -> each.getValue().asText()))));
        } catch (StateMeshException _) {
            return Optional.empty();
        }
    }

    /** Returns the value of the annotation, which is never empty. */
    public String published() {
        return Json.text(with(Map.of(BANDWIDTH, "", MONTHLY_TRAFFIC, "", DISK, "")).values);
    }

    /** Returns settings that keep new pods off the node until it publishes again. */
    public OperatorSettings unconfirmed() {
        return with(Map.of(UNCONFIRMED, "true"));
    }

    /** Returns the settings of a node that no longer knows its limits. It gets no new pods, and its replicas move away. */
    public OperatorSettings lost() {
        return with(Map.of(LOST, "true", UNCONFIRMED, ""));
    }

    public boolean isConfirmed() {
        return !values.containsKey(UNCONFIRMED);
    }

    public OperatorSettings with(Map<String, String> changes) {
        Map<String, String> changed = new TreeMap<>(values);
        changed.putAll(changes);
        return new OperatorSettings(changed);
    }

    public Map<String, String> values() {
        return values;
    }

    public Isolation isolation() {
        return isolation;
    }

    public boolean egressThroughZone() {
        return "zone".equals(values.get(EGRESS));
    }

    public OptionalLong bandwidthBitsPerSecond() {
        return amount(BANDWIDTH);
    }

    public OptionalLong monthlyTrafficBytes() {
        return amount(MONTHLY_TRAFFIC);
    }

    public OptionalLong diskBytes() {
        return amount(DISK);
    }

    /** Returns what remains of the requested pause. A request for too long a pause has no effect. */
    public Optional<Duration> pauseLeft(Instant now) {
        try {
            return Optional.ofNullable(values.get(PAUSED_UNTIL))
                    .map(end -> Duration.ofSeconds(Instant.parse(end).getEpochSecond() - now.getEpochSecond()))
                    .filter(left -> left.isPositive() && left.compareTo(MAX_PAUSE.plus(MAX_CLOCK_SKEW)) <= 0);
        } catch (DateTimeParseException _) {
            return Optional.empty();
        }
    }

    /** Returns whether all replicas should move away. */
    public boolean isOverLimit() {
        return values.containsKey(LOST) || isTrafficExhausted() || DISK_EXCEEDED.equals(values.get(DISK_STATE));
    }

    public boolean isTrafficExhausted() {
        return values.containsKey(TRAFFIC_EXHAUSTED);
    }

    /** Returns the refused {@linkplain PodTraits#names names}. */
    public Set<String> refused() {
        return refused;
    }

    /** Returns why the pod may not run on the node. The text completes "the node is". */
    public Optional<String> refusal(PodTraits pod) {
        if (!refused.isEmpty() && !Collections.disjoint(refused, pod.names())) {
            return Optional.of("closed to this project or image by its operator");
        }
        return pod.isolation().compareTo(isolation) < 0
                ? Optional.of("limited to pods with " + isolation.word() + " isolation")
                : Optional.empty();
    }

    /** Returns why the node accepts no new pods at all. The text completes "the node is". */
    public Optional<String> closure() {
        if (!isConfirmed() || values.containsKey(LOST)) {
            return Optional.of("without valid operator settings");
        }
        return isTrafficExhausted() || values.containsKey(DISK_STATE)
                ? Optional.of("at a limit of its operator")
                : Optional.empty();
    }

    private OptionalLong amount(String key) {
        String text = values.get(key);
        return text == null ? OptionalLong.empty() : OptionalLong.of(number(text));
    }

    private static long number(String quantity) {
        return Quantities.count(new Quantity(quantity));
    }

    private void requireAmount(String key, String unit, String least, String most) {
        String text = values.get(key);
        if (text != null
                && (!AMOUNT.matcher(text).matches() || number(text) < number(least) || number(text) > number(most))) {
            throw invalid(key, text, unit + " from " + least + " to " + most + ", or '' for no limit");
        }
    }

    private Stream<String> list(String key) {
        String text = values.get(key);
        List<String> entries = text == null ? List.of() : List.of(text.split(",", -1));
        if (entries.size() > MAX_REFUSED) {
            throw invalid(key, entries.size() + " names", "at most " + MAX_REFUSED);
        }
        return entries.stream();
    }

    private static String project(String name) {
        if (!DnsNames.isLabel(name)) {
            throw invalid(REFUSED_PROJECTS, name, "project names, separated by commas");
        }
        return name;
    }

    private static String image(String name) {
        if (DIGEST.matcher(name).matches()) {
            return name;
        }
        if (!IMAGE.matcher(name).matches() || name.contains("//")) {
            throw invalid(REFUSED_IMAGES, name, "REPOSITORY, REPOSITORY:TAG or sha256:DIGEST, separated by commas");
        }
        return PodTraits.imageNames(name).getLast();
    }

    private static StateMeshException invalid(String key, String value, String accepted) {
        return new StateMeshException(INVALID, "--" + key + " '" + value + "' is not accepted.", "use " + accepted);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof OperatorSettings settings && values.equals(settings.values);
    }

    @Override
    public int hashCode() {
        return values.hashCode();
    }

    @Override
    public String toString() {
        return values.toString();
    }
}
