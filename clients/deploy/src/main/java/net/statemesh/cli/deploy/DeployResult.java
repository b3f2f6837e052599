// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.deploy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * What a deploy did, or what a plan would do.
 *
 * @param objects those of other kinds, such as Services
 * @param ofAnyKinds whether the request could contain such objects, as a compose file can
 * @param unpriced the workloads of other kinds, and the applications that need an object that does not exist yet
 * @param stores the hourly prices of the stores that the deploy creates, by description
 */
public record DeployResult(
        List<ApplicationResult> applications,
        List<ObjectChange> objects,
        boolean ofAnyKinds,
        List<String> unpriced,
        Map<String, Long> stores) {
    public static DeployResult of(List<ApplicationResult> applications) {
        Map<String, Long> stores = new LinkedHashMap<>();
        applications.forEach(application -> stores.putAll(application.stores()));
        return new DeployResult(applications, List.of(), false, List.of(), stores);
    }

    /**
     * The highest hourly cost of all applications and new stores, without traffic. Empty in a zone without billing, or if one has no
     * price.
     */
    public OptionalLong maxHourlyMicros() {
        List<Long> prices = applications.stream()
                .map(ApplicationResult::maxHourlyMicros)
                .filter(Objects::nonNull)
                .toList();
        return (prices.isEmpty() && stores.isEmpty()) || prices.size() < applications.size() + unpriced.size()
                ? OptionalLong.empty()
                : OptionalLong.of(Stream.concat(prices.stream(), stores.values().stream())
                        .mapToLong(Long::longValue)
                        .sum());
    }

    public ObjectNode document() {
        ObjectNode document = JsonNodeFactory.instance.objectNode();
        document.putArray("applications")
                .addAll(applications.stream().map(ApplicationResult::document).toList());
        document.putArray("objects")
                .addAll(objects.stream().map(ObjectChange::document).toList());
        unpriced.forEach(document.putArray("unpriced")::add);
        stores.forEach((name, micros) -> document.withArrayProperty("stores")
                .addObject()
                .put("name", name)
                .put("hourlyMicros", micros));
        maxHourlyMicros().ifPresent(micros -> document.put("maxHourlyMicros", micros));
        return document;
    }
}
