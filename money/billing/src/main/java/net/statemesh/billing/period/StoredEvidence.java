// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.period;

import java.time.Duration;
import java.util.List;
import net.statemesh.billing.ledger.Ledger;
import net.statemesh.metering.collect.EvidenceStore;
import net.statemesh.metering.evidence.Evidence;
import net.statemesh.metering.evidence.Finding;
import net.statemesh.postgres.Sql;

/** The usage records in the ledger. A record for a closed period that is not final yet marks it for an adjustment. */
public record StoredEvidence(Ledger ledger) implements EvidenceStore {
    /** How long a bill can be verified. */
    public static final Duration RETENTION = Duration.ofDays(90);

    @Override
    public void add(Evidence record) {
        ledger.write(sql -> {
            if (sql.update(
                            "insert into evidence select ?, arrivals + 1, ?, ?, ?, ?, ?, ? from ledger on conflict do nothing",
                            record.id(),
                            record.source(),
                            record.sequence(),
                            record.from(),
                            record.to(),
                            record.payload(),
                            record.signature())
                    > 0) {
                sql.update("update ledger set arrivals = arrivals + 1");
                sql.update(
                        "update period set stale = true from ledger where ends > greatest(?, final_until) and starts < ?",
                        record.from(),
                        record.to());
            }
        });
    }

    @Override
    public long lastSequence(String source) {
        // A node deletes its records up to this number. Only a write waits until what it has read is replicated.
        return ledger.change(sql -> sql.number("select max(sequence) from evidence where source = ?", source));
    }

    public static List<Evidence> of(Sql sql, BillingPeriod period) {
        return select(sql, period, "");
    }

    static List<Evidence> findingsOf(Sql sql, BillingPeriod period) {
        return select(sql, period, " and source = '" + Evidence.MASTER + "' and sequence = " + Finding.SEQUENCE);
    }

    private static List<Evidence> select(Sql sql, BillingPeriod period, String condition) {
        return sql.list(
                "select source, sequence, starts, ends, payload, signature from evidence where ends > ? and starts < ? and arrival <= ?"
                        + condition,
                row -> new Evidence(
                        row.getString(1),
                        row.getLong(2),
                        row.getLong(3),
                        row.getLong(4),
                        row.getString(5),
                        row.getString(6)),
                period.from(),
                period.to(),
                period.arrivals());
    }
}
