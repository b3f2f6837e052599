// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.deploy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;

/**
 * What a deploy did, or what a plan would do.
 *
 * @param objects those of other kinds, such as Services
 * @param ofAnyKinds whether the request could contain such objects, as a compose file can
 * @param unpriced applications that a plan cannot check or price, because they need an object that does not exist yet
 */
public record DeployResult(
        List<ApplicationResult> applications, List<ObjectChange> objects, boolean ofAnyKinds, List<String> unpriced) {
    public static DeployResult of(List<ApplicationResult> applications) {
        return new DeployResult(applications, List.of(), false, List.of());
    }

    /**
     * The highest hourly cost of all applications, without traffic. Empty in a zone without billing, or if one has no
     * price.
     */
    public OptionalLong maxHourlyMicros() {
        List<Long> prices = applications.stream()
                .map(ApplicationResult::maxHourlyMicros)
                .filter(Objects::nonNull)
                .toList();
        return prices.isEmpty() || prices.size() < applications.size() + unpriced.size()
                ? OptionalLong.empty()
                : OptionalLong.of(prices.stream().mapToLong(Long::longValue).sum());
    }

    public ObjectNode document() {
        ObjectNode document = JsonNodeFactory.instance.objectNode();
        document.putArray("applications")
                .addAll(applications.stream().map(ApplicationResult::document).toList());
        document.putArray("objects")
                .addAll(objects.stream().map(ObjectChange::document).toList());
        unpriced.forEach(document.putArray("unpriced")::add);
        maxHourlyMicros().ifPresent(micros -> document.put("maxHourlyMicros", micros));
        return document;
    }
}
