// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.rules;

import static java.util.Objects.requireNonNullElse;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import net.statemesh.objects.protocol.Dates;
import net.statemesh.objects.protocol.Numbers;
import net.statemesh.objects.protocol.S3Error;
import net.statemesh.objects.protocol.Tags;
import net.statemesh.objects.protocol.Xml;
import org.jspecify.annotations.Nullable;

/** The enabled lifecycle rules of a bucket. As in S3, a period's end is rounded up to midnight UTC. */
public record Lifecycle(List<Rule> rules) {
    public static final String ROOT = "LifecycleConfiguration";
    public static final Lifecycle NONE = new Lifecycle(List.of());
    public static final long NEVER = Long.MAX_VALUE;

    private static final int MAX_RULES = 1000;
    private static final int MAX_ID_LENGTH = 255;

    /** Selects objects. Both size bounds are exclusive. */
    public record Filter(String prefix, Map<String, String> tags, long largerThan, long smallerThan) {
        boolean matches(Subject subject) {
            return subject.key.startsWith(prefix)
                    && subject.size > largerThan
                    && subject.size < smallerThan
                    && subject.tags.entrySet().containsAll(tags.entrySet());
        }
    }

    public record Subject(String key, long size, Map<String, String> tags) {}

    /** A number of days is 0, and a date is {@link #NEVER}, if the rule does not set it. */
    public record Rule(
            String id,
            Filter filter,
            long days,
            long dateMillis,
            boolean removesMarkers,
            long noncurrentDays,
            long keptVersions,
            long uploadDays) {
        public long expiryMillis(long modifiedMillis) {
            return Math.min(dateMillis, after(modifiedMillis, days));
        }
    }

    /** Returns the rule that expires a current version first. */
    public Optional<Rule> firstExpiry(Subject subject, long modifiedMillis) {
        if (rules.isEmpty()) {
            return Optional.empty();
        }
        return matching(subject)
                .filter(rule -> rule.expiryMillis(modifiedMillis) != NEVER)
                .min(Comparator.comparingLong(rule -> rule.expiryMillis(modifiedMillis)));
    }

    /** {@code newerVersions} counts the noncurrent versions of the key that are newer than this one. */
    public boolean expiresNoncurrent(Subject subject, long replacedMillis, long newerVersions, long nowMillis) {
        return matching(subject)
                .anyMatch(rule ->
                        newerVersions >= rule.keptVersions && after(replacedMillis, rule.noncurrentDays) <= nowMillis);
    }

    /** Decides about a delete marker that is the only version of its key. */
    public boolean removesMarker(Subject subject, long modifiedMillis, long nowMillis) {
        return matching(subject)
                .anyMatch(rule -> rule.removesMarkers || rule.expiryMillis(modifiedMillis) <= nowMillis);
    }

    public long abortMillis(String key, long initiatedMillis) {
        return rules.stream()
                .filter(rule -> key.startsWith(rule.filter.prefix))
                .mapToLong(rule -> after(initiatedMillis, rule.uploadDays))
                .min()
                .orElse(NEVER);
    }

    private Stream<Rule> matching(Subject subject) {
        return rules.stream().filter(rule -> rule.filter.matches(subject));
    }

    private static long after(long millis, long days) {
        return days == 0 ? NEVER : (Math.ceilDiv(millis, Dates.DAY_MILLIS) + days) * Dates.DAY_MILLIS;
    }

    /** Gives each rule that has no ID a new one. */
    public static Xml withIds(Xml document, Supplier<String> ids) {
        List<Xml> rules = new ArrayList<>();
        for (Xml rule : document.children()) {
            List<Xml> elements = new ArrayList<>(rule.children());
            if (requireNonNullElse(rule.textOf("ID"), "").isEmpty()) {
                elements.removeIf(element -> element.name().equals("ID"));
                elements.addFirst(new Xml("ID", ids.get(), List.of()));
            }
            rules.add(new Xml(rule.name(), rule.text(), elements));
        }
        return new Xml(document.name(), document.text(), rules);
    }

    public static Lifecycle parse(Xml document) {
        List<Xml> all = document.only("Rule").all("Rule");
        if (all.isEmpty() || all.size() > MAX_RULES) {
            throw S3Error.MALFORMED_XML.with("A lifecycle configuration has 1 to " + MAX_RULES + " rules.");
        }
        Set<String> ids = new HashSet<>();
        List<Rule> enabled = new ArrayList<>();
        for (Xml xml : all) {
            Rule rule = rule(xml);
            if (rule.id.length() > MAX_ID_LENGTH || (!rule.id.isEmpty() && !ids.add(rule.id))) {
                throw S3Error.INVALID_ARGUMENT.with("The rule ID '" + rule.id + "' must be unique and have at most "
                        + MAX_ID_LENGTH + " characters.");
            }
            if (xml.get("Status").oneOf("Enabled", "Disabled").equals("Enabled")) {
                enabled.add(rule);
            }
        }
        return new Lifecycle(List.copyOf(enabled));
    }

    private static Rule rule(Xml xml) {
        xml.only(
                "ID",
                "Status",
                "Prefix",
                "Filter",
                "Expiration",
                "NoncurrentVersionExpiration",
                "AbortIncompleteMultipartUpload");
        Xml expiration = xml.find("Expiration");
        Xml noncurrent = xml.find("NoncurrentVersionExpiration");
        Xml uploads = xml.find("AbortIncompleteMultipartUpload");
        if (expiration == null && noncurrent == null && uploads == null) {
            throw S3Error.INVALID_REQUEST.with("A lifecycle rule needs at least one action.");
        }
        if (expiration != null
                && expiration
                                .only("Days", "Date", "ExpiredObjectDeleteMarker")
                                .children()
                                .size()
                        != 1) {
            throw S3Error.MALFORMED_XML.with(
                    "Expiration needs exactly one of Days, Date and ExpiredObjectDeleteMarker.");
        }
        Xml markers = expiration == null ? null : expiration.find("ExpiredObjectDeleteMarker");
        Rule rule = new Rule(
                requireNonNullElse(xml.textOf("ID"), ""),
                filter(xml),
                expiration == null ? 0 : expiration.numberOf("Days", 1, Integer.MAX_VALUE, 0),
                date(expiration == null ? null : expiration.textOf("Date")),
                markers != null && markers.oneOf("true", "false").equals("true"),
                noncurrent == null
                        ? 0
                        : days(noncurrent
                                .only("NoncurrentDays", "NewerNoncurrentVersions")
                                .get("NoncurrentDays")),
                noncurrent == null ? 0 : noncurrent.numberOf("NewerNoncurrentVersions", 1, 100, 0),
                uploads == null ? 0 : days(uploads.only("DaysAfterInitiation").get("DaysAfterInitiation")));
        if ((rule.removesMarkers || uploads != null)
                && !rule.filter.equals(new Filter(rule.filter.prefix, Map.of(), -1, Long.MAX_VALUE))) {
            throw S3Error.INVALID_REQUEST.with(
                    "A rule for delete markers or incomplete uploads can only filter by prefix.");
        }
        return rule;
    }

    private static Filter filter(Xml rule) {
        Xml filter = rule.find("Filter");
        if (filter == null) {
            return new Filter(requireNonNullElse(rule.textOf("Prefix"), ""), Map.of(), -1, Long.MAX_VALUE);
        }
        if (rule.find("Prefix") != null || filter.children().size() > 1) {
            throw S3Error.MALFORMED_XML.with(
                    "A rule has either a Prefix or a Filter, and a Filter combines conditions with And.");
        }
        Xml terms = requireNonNullElse(filter.find("And"), filter)
                .only("Prefix", "Tag", "ObjectSizeGreaterThan", "ObjectSizeLessThan");
        return new Filter(
                requireNonNullElse(terms.textOf("Prefix"), ""),
                Tags.parse(terms, Tags.MAX_PER_OBJECT),
                terms.numberOf("ObjectSizeGreaterThan", 0, Long.MAX_VALUE, -1),
                terms.numberOf("ObjectSizeLessThan", 1, Long.MAX_VALUE, Long.MAX_VALUE));
    }

    private static long days(Xml element) {
        return Numbers.parse(element.name(), element.text(), 1, Integer.MAX_VALUE);
    }

    private static long date(@Nullable String text) {
        long millis = text == null ? NEVER : Dates.parseIso("Date", text.strip());
        if (text != null && millis % Dates.DAY_MILLIS != 0) {
            throw S3Error.INVALID_ARGUMENT.with("Date is '" + text + "', but must be at midnight UTC.");
        }
        return millis;
    }
}
