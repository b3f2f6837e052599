// SPDX-License-Identifier: Apache-2.0
package net.statemesh.dns;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;

/**
 * The result of a DNS lookup.
 *
 * @param code an {@link Rcode}
 * @param soa sets how long a negative response may be cached
 * @param alias a CNAME target that the caller must still resolve, or null
 */
public record Answer(
        int code,
        List<Record> records,
        List<Record> additional,
        Record soa,
        @Nullable Name alias) {
    public Answer {
        records = List.copyOf(records);
        additional = List.copyOf(additional);
    }
}
