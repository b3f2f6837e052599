// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.period;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Optional;
import net.statemesh.metering.rating.Rounding;
import net.statemesh.postgres.Sql;

/**
 * A closed period, in seconds since the epoch.
 *
 * @param arrivals the number of the last usage record that its charges account for
 * @param hourlyRounding false for a period that schema version 1 closed
 */
public record BillingPeriod(long from, long to, int feeBasisPoints, long arrivals, boolean hourlyRounding) {
    public BillingPeriod(long from, long to, int feeBasisPoints, long arrivals) {
        this(from, to, feeBasisPoints, arrivals, true);
    }

    Rounding rounding() {
        return hourlyRounding ? Rounding.of(from, to) : Rounding.DOWN;
    }

    public static Optional<BillingPeriod> startingAt(Sql sql, long from) {
        return sql.first("select * from period where starts = ?", BillingPeriod::read, from);
    }

    static BillingPeriod read(ResultSet row) throws SQLException {
        return new BillingPeriod(
                row.getLong("starts"),
                row.getLong("ends"),
                row.getInt("fee_basis_points"),
                row.getLong("arrivals"),
                row.getBoolean("hourly_rounding"));
    }
}
