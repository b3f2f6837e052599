// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.ledger;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import net.statemesh.api.billing.BillingErrors;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.postgres.Sql;

/** The wallets that projects had earlier, in one transaction. Each still pays for the time of its link. */
public record FormerLinks(Sql sql) {
    /** Each change makes the close of its period rate the project once more. */
    private static final int MAX_CHANGES_PER_HOUR = 20;

    /**
     * A time in which a project had one wallet.
     *
     * @param wallet empty for a time without a link
     * @param ends the epoch second at which the next link began
     * @param isHeldOnly whether the wallet pays only from its hold, because the link may have ended much earlier
     */
    public record Link(String project, String wallet, long ends, boolean isHeldOnly) {}

    /** Returns the links that ended after an epoch second, oldest first, by project UID. */
    public Map<String, List<Link>> after(long time) {
        return sql
                .list(
                        "select project, wallet, ends, held_only from former_link where ends > ? order by ends",
                        row -> new Link(row.getString(1), row.getString(2), row.getLong(3), row.getBoolean(4)),
                        time)
                .stream()
                .collect(Collectors.groupingBy(Link::project));
    }

    public void forgetBefore(long time) {
        sql.update("delete from former_link where ends < ?", time);
    }

    /** Throws if the project's wallet has changed too often to link another one. */
    public void requireFewChanges(String uid, Instant now) {
        long since = now.minus(Duration.ofHours(1)).getEpochSecond();
        if (sql.number("select count(*) from former_link where project = ? and ends > ?", uid, since)
                >= MAX_CHANGES_PER_HOUR) {
            throw new StateMeshException(
                    BillingErrors.INVALID,
                    "The project's wallet has changed " + MAX_CHANGES_PER_HOUR
                            + " times within an hour, which is the limit.",
                    "link the wallet later");
        }
    }

    /** Call this before the project gets the next wallet. A link that lasted less than a second leaves no record. */
    void end(String uid, String nextWallet, Instant now) {
        sql.update(
                "insert into former_link select uid, ?, wallet, false from project where uid = ? and wallet <> ? on conflict do nothing",
                now.getEpochSecond(),
                uid,
                nextWallet);
    }

    /** Call this before the owners are stored. After an outage, billing learns of a new owner late. */
    void endWithOwners(List<Projects.Identity> projects, Instant now) {
        sql.update(
                """
                insert into former_link
                select uid, ?, wallet, true from project join unnest(?, ?) seen (uid, owner) using (uid)
                where project.owner <> seen.owner and wallet <> '' on conflict do nothing
                """,
                now.getEpochSecond(),
                Sql.texts(projects, Projects.Identity::uid),
                Sql.texts(projects, Projects.Identity::owner));
    }
}
