// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.ledger;

import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.postgres.Sql;

/** The limits, withdrawal requests and refunds of the wallets in a second-version pot, in one transaction. */
public record PotWallets(Sql sql) {
    /** A higher limit has the same effect as this one, which cannot overflow when it is multiplied by a period. */
    private static final long MAX_HOURLY_MICROS = 1_000_000_000_000L;

    /**
     * A wallet's hourly limit, and how the last period has used it.
     *
     * @param isOverLimit whether its usage in the last period exceeded its limit, so that a part went unpaid
     * @param spareMicros what was left of its allowance after that period
     */
    public record Limit(long hourlyMicros, boolean isOverLimit, long spareMicros) {
        public static final Limit NONE = new Limit(0, false, 0);
    }

    /** Returns whether the zone's current pot is of the second version. */
    public boolean apply() {
        return sql.number("select pot_version from ledger") == 2;
    }

    public Map<String, Limit> limits() {
        return sql
                .list(
                        "select wallet, hourly_limit, over_limit, spare from pot_wallet",
                        row -> Map.entry(
                                row.getString(1), new Limit(row.getLong(2), row.getBoolean(3), row.getLong(4))))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    public Limit limit(String wallet) {
        return sql.first(
                        "select hourly_limit, over_limit, spare from pot_wallet where wallet = ?",
                        row -> new Limit(row.getLong(1), row.getBoolean(2), row.getLong(3)),
                        wallet)
                .orElse(Limit.NONE);
    }

    public void setLimit(String wallet, long hourlyMicros) {
        long capped = Math.min(hourlyMicros, MAX_HOURLY_MICROS);
        change(wallet, "over_limit = over_limit and ? <= hourly_limit, hourly_limit = ?", capped, capped);
    }

    /** Stores what a period has left of each wallet's allowance, and which wallets were over their limit in it. */
    public void recordClose(Map<String, Long> spare, Set<String> overLimit) {
        sql.update(
                "update pot_wallet set spare = amount, over_limit = owner = any(?) from unnest(?, ?) given (owner, amount) where wallet = owner",
                Sql.texts(overLimit, wallet -> wallet),
                Sql.texts(spare.entrySet(), Map.Entry::getKey),
                Sql.numbers(spare.entrySet(), Map.Entry::getValue));
    }

    public void recordRefusals(Set<String> projectUids, long periodEnd) {
        sql.update(
                "update project set refused_at = ? where uid = any(?)", periodEnd, Sql.texts(projectUids, uid -> uid));
    }

    /** Returns the UIDs of the projects whose wallet's allowance has left a charge unpaid after an epoch second. */
    public Set<String> refusedAfter(long time) {
        return Set.copyOf(sql.list("select uid from project where refused_at > ?", row -> row.getString(1), time));
    }

    public void setRequest(String wallet, long micros, long time) {
        change(wallet, "requested = ?, requested_at = ?", micros, time);
    }

    /** Returns the amounts of the open requests that were seen by an epoch second. */
    public Map<String, Long> requestsBy(long time) {
        return amounts("select wallet, requested from pot_wallet where requested > 0 and requested_at <= ?", time);
    }

    public Map<String, Long> refunded() {
        return amounts("select wallet, refunded from pot_wallet where refunded > 0");
    }

    public long refunded(String wallet) {
        return sql.number("select refunded from pot_wallet where wallet = ?", wallet);
    }

    public void addRefund(String wallet, long micros) {
        change(wallet, "refunded = refunded + ?", micros);
    }

    /** Returns the total that the pot's contract is to charge each wallet. It includes what the zone has refunded since. */
    public Map<String, Long> charges(Book book) {
        Map<String, Long> charges = book.spent();
        new FormerTotals(sql).all().forEach((wallet, former) -> charges.merge(wallet, -former.spent(), Math::addExact));
        refunded().forEach((wallet, micros) -> charges.merge(wallet, micros, Math::addExact));
        return charges;
    }

    private Map<String, Long> amounts(String query, Object... parameters) {
        return sql.list(query, row -> Map.entry(row.getString(1), row.getLong(2)), parameters).stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private void change(String wallet, String assignments, Object... values) {
        sql.update("insert into pot_wallet (wallet) values (?) on conflict do nothing", wallet);
        sql.update(
                "update pot_wallet set " + assignments + " where wallet = ?",
                Stream.concat(Stream.of(values), Stream.of(wallet)).toArray());
    }
}
