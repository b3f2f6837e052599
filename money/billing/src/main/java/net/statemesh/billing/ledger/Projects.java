// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.ledger;

import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import net.statemesh.postgres.Sql;

/** The table of projects, in one transaction. */
public record Projects(Sql sql) {
    private static final long NO_LIMIT = -1;
    private static final String LIMIT_IN_FORCE = """
            case when limit_changed <= closed_until then monthly_limit
                 when -1 in (previous_limit, monthly_limit) then -1
                 else greatest(previous_limit, monthly_limit) end
            """;

    /** A project as the zone's API has it. */
    public record Identity(String uid, String name, String owner, long created, boolean selfService) {
        public Identity(String uid, String name, String owner, long created) {
            this(uid, name, owner, created, /* selfService= */ false);
        }
    }

    /** A link that a member has made. {@code links} tells it from later ones. */
    public record MemberLink(String uid, String project, String member, long links) {}

    /** Returns all projects, including deleted ones, oldest first. */
    public List<BilledProject> all(Instant now) {
        return select("order by created, uid", month(now));
    }

    public Optional<BilledProject> find(String uid, Instant now) {
        return select("where uid = ?", month(now), uid).stream().findFirst();
    }

    /** Returns the projects that have had a name, newest first. */
    public List<BilledProject> named(String name, Instant now) {
        return select("where name = ? order by created desc, uid desc", month(now), name);
    }

    /**
     * Returns the existing projects that are linked to one of these wallets. The empty string selects those without
     * one.
     */
    public List<BilledProject> linkedTo(List<String> wallets, Instant now) {
        return select(
                "where deleted = 0 and wallet = any(?) order by name",
                month(now),
                Sql.texts(wallets, wallet -> wallet));
    }

    /** Returns the last primary owner, or the empty string. */
    public String owner(String uid) {
        return text("owner", uid);
    }

    /**
     * Returns an epoch second that is known not to be after the project's deletion: its creation, or the start of its
     * last charged period. The recorded deletion is only when billing noticed it, which is late after an outage.
     */
    public long existedAt(BilledProject project) {
        return Math.max(
                project.created(),
                sql.number(
                        "select coalesce(max(period), 0) from charge where project = ? and not adjustment",
                        project.uid()));
    }

    /** Returns the member on whom the wallet's link depends, or the empty string. */
    public String linkedBy(String uid) {
        return text("linked_by", uid);
    }

    public String pausedWorkloads(String uid) {
        return text("paused_workloads", uid);
    }

    public void pausedWorkloads(String uid, String json) {
        sql.update("update project set paused_workloads = ? where uid = ?", json, uid);
    }

    public boolean knows(Identity project) {
        return sql.number("select count(*) from project where uid = ? and owner = ?", project.uid(), project.owner())
                > 0;
    }

    /**
     * Adds projects. One with a new owner loses the wallet and the webhook of the previous owner. A self-service
     * project begins paused, because no project can become paused while the chain is down.
     */
    public void register(List<Identity> projects, Instant now) {
        new FormerLinks(sql).endWithOwners(projects, now);
        Object selfService =
                Sql.texts(projects.stream().filter(Identity::selfService).toList(), Identity::uid);
        sql.update(
                """
                insert into project (uid, name, owner, created, state, required)
                select seen.*, case when own is null then 'FUNDED' else 'OUT_OF_FUNDS' end, (own is not null)::int
                from unnest(?, ?, ?, ?) seen (uid, name, owner, created) left join unnest(?) own on own = seen.uid
                where not exists (select from project where uid = seen.uid and owner = seen.owner)
                on conflict (uid) do update set owner = excluded.owner, wallet = '', linked_by = '', webhook = '', links = project.links + 1
                """,
                Sql.texts(projects, Identity::uid),
                Sql.texts(projects, Identity::name),
                Sql.texts(projects, Identity::owner),
                Sql.numbers(projects, Identity::created),
                selfService);
        sql.update("""
                update project set self_service = not self_service
                where uid in (select unnest(?)) and self_service <> (uid in (select unnest(?)))
                """, Sql.texts(projects, Identity::uid), selfService);
    }

    /** Registers these projects, and marks all others as deleted. */
    public void synchronize(List<Identity> existing, Instant now) {
        register(existing, now);
        Object uids = Sql.texts(existing, Identity::uid);
        sql.update("update project set deleted = 0 where deleted <> 0 and uid in (select unnest(?))", uids);
        sql.update(
                "update project set deleted = ? where deleted = 0 and not exists (select from unnest(?) seen where seen = uid)",
                now.getEpochSecond(),
                uids);
    }

    /** Links a wallet until the member leaves the project. With an empty member, the link does not depend on anyone. */
    public void link(String uid, String wallet, String member, Instant now) {
        new FormerLinks(sql).end(uid, wallet, now);
        sql.update(
                "update project set wallet = ?, linked_by = ?, links = links + 1 where uid = ?", wallet, member, uid);
    }

    public List<MemberLink> memberLinks() {
        return sql.list(
                "select uid, name, linked_by, links from project where deleted = 0 and linked_by <> ''",
                row -> new MemberLink(row.getString(1), row.getString(2), row.getString(3), row.getLong(4)));
    }

    /** Returns false if the link has been replaced or ended since it was read. */
    public boolean endLink(String uid, long links, Instant now) {
        boolean isCurrent = sql.number("select count(*) from project where uid = ? and links = ?", uid, links) > 0;
        if (isCurrent) {
            link(uid, "", "", now);
        }
        return isCurrent;
    }

    /** Makes a link end with a membership, unless it has been replaced or ended since it was read. */
    public void attribute(MemberLink link) {
        sql.update(
                "update project set linked_by = ? where uid = ? and links = ?",
                link.member(),
                link.uid(),
                link.links());
    }

    /** Changes the limit for all periods that are still to be charged. */
    public void limit(String uid, OptionalLong micros) {
        sql.update("update project set monthly_limit = ? where uid = ?", micros.orElse(NO_LIMIT), uid);
    }

    /**
     * Changes the limit. A lower one does not cap the periods that have begun, so that an owner cannot avoid paying for
     * past usage.
     */
    public void limit(String uid, OptionalLong micros, Instant now) {
        sql.update(
                "update project set previous_limit = " + LIMIT_IN_FORCE
                        + ", limit_changed = ? from ledger where uid = ?",
                now.getEpochSecond(),
                uid);
        limit(uid, micros);
    }

    /** Returns the limits that cap the next period to close, by project UID. */
    public Map<String, Long> limitsInForce() {
        return sql
                .list(
                        "select uid, " + LIMIT_IN_FORCE + " from project, ledger",
                        row -> Map.entry(row.getString(1), row.getLong(2)))
                .stream()
                .filter(limit -> limit.getValue() != NO_LIMIT)
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    public void webhook(String uid, String url) {
        sql.update("update project set webhook = ? where uid = ?", url, uid);
    }

    public void funding(String uid, long hourlyMicros, FundingState state, long requiredMicros) {
        sql.update(
                "update project set hourly = ?, state = ?, required = ? where uid = ?",
                hourlyMicros,
                state.name(),
                requiredMicros,
                uid);
    }

    public static String month(Instant time) {
        return YearMonth.from(time.atOffset(ZoneOffset.UTC)).toString();
    }

    private String text(String column, String uid) {
        return sql.first("select " + column + " from project where uid = ?", row -> row.getString(1), uid)
                .orElse("");
    }

    private List<BilledProject> select(String rest, Object... parameters) {
        return sql.list(
                "select * from project left join monthly_spend spend on spend.project = uid and spend.month = ? "
                        + rest,
                row -> new BilledProject(
                        row.getString("uid"),
                        row.getString("name"),
                        row.getLong("created"),
                        row.getLong("deleted"),
                        row.getString("wallet"),
                        row.getLong("links"),
                        row.getLong("monthly_limit") == NO_LIMIT
                                ? OptionalLong.empty()
                                : OptionalLong.of(row.getLong("monthly_limit")),
                        row.getLong("amount"),
                        !row.getString("webhook").isEmpty(),
                        row.getLong("hourly"),
                        FundingState.valueOf(row.getString("state")),
                        row.getLong("required"),
                        row.getBoolean("self_service")),
                parameters);
    }
}
