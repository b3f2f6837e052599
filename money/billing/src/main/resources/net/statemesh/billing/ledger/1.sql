-- SPDX-License-Identifier: Apache-2.0
-- Amounts are micro-dollars, and times are seconds since the epoch.

-- Every writer locks this single row first.
create table ledger (
    single boolean primary key default true check (single),
    zone text not null,
    escrow text not null default '',
    escrow_closed boolean not null default false,
    followed_block bigint not null default 0,
    closed_until bigint not null,
    final_until bigint not null default 0,
    arrivals bigint not null default 0
);

create table account (
    code text primary key,
    wallet text generated always as (split_part(code, ':', 2)) stored,
    balance bigint not null default 0,
    constraint no_overdraft check (balance >= 0 or code like 'DEPOSITS:%')
);
create index on account (wallet);

-- The ID names the fact that caused the posting, so a fact cannot be posted twice.
create table posting (
    id text primary key,
    reason text not null,
    at timestamptz not null default now()
);

-- One row holds both entries, so the sum of all balances is always zero.
create table transfer (
    posting text not null references posting,
    debit text not null,
    credit text not null check (credit <> debit),
    amount bigint not null check (amount > 0)
);

create function apply_transfers() returns trigger language plpgsql as $$
begin
    insert into account (code) select debit from added union select credit from added on conflict do nothing;
    -- A cached plan would not suit both one transfer and a whole period.
    execute 'update account set balance = balance + change.amount
             from (select code, sum(amount) as amount
                   from (select credit, amount from added union all select debit, -amount from added) entry (code, amount)
                   group by code) change
             where account.code = change.code';
    return null;
end $$;
create trigger apply after insert on transfer referencing new table as added execute function apply_transfers();

-- A name can be reused after a deletion, so the key is the UID of the Project.
create table project (
    uid text primary key,
    name text not null,
    owner text not null,
    created bigint not null,
    deleted bigint not null default 0,
    wallet text not null default '',
    links bigint not null default 0,
    monthly_limit bigint not null default -1,
    webhook text not null default '',
    hourly bigint not null default 0,
    state text not null default 'FUNDED',
    required bigint not null default 0
);

create table monthly_spend (
    month text not null,
    project text not null,
    amount bigint not null,
    primary key (month, project)
);

create table evidence (
    id text primary key,
    arrival bigint not null,
    source text not null,
    sequence bigint not null,
    starts bigint not null,
    ends bigint not null,
    payload text not null,
    signature text not null
);
create index on evidence (ends, starts);
create index on evidence (source, sequence);

-- A period was rated from the evidence up to an arrival number. Later evidence makes it stale.
create table period (
    starts bigint primary key,
    ends bigint not null unique,
    fee_basis_points int not null,
    arrivals bigint not null,
    stale boolean not null default false
);
create index on period (starts) where stale;

-- An adjustment holds the difference to the earlier rows of its period.
create table charge (
    period bigint not null,
    adjustment boolean not null,
    project text not null,
    workload text not null,
    node text not null,
    node_key text not null,
    meter text not null,
    price_nanos bigint not null,
    quantity bigint not null,
    amount bigint not null,
    fee bigint not null,
    paid bigint not null
);
create index on charge (project, period);
create index on charge (period);

-- A payment is part of every root whose period ends at or after the time "booked".
create table payment (
    escrow text not null,
    wallet text not null,
    project text not null,
    period bigint not null,
    booked bigint not null,
    from_credit boolean not null,
    amount bigint not null
);
create index on payment (project, period);
create index on payment (wallet);

create table payee (node_key text primary key, wallet text not null);

create table withdrawal (id text primary key, wallet text not null, amount bigint not null, requested bigint not null);

create table leaves (root text primary key, saved bigint not null, document text not null);
create index on leaves (saved);

-- Webhook calls that have not succeeded yet.
create table notification (id text primary key, project text not null, body text not null, created bigint not null, due bigint not null);

create function refuse_change() returns trigger language plpgsql as $$
begin
    raise exception '% on % is not allowed: corrections are new postings', tg_op, tg_table_name;
end $$;
create trigger append_only before update or delete or truncate on posting execute function refuse_change();
create trigger append_only before update or delete or truncate on transfer execute function refuse_change();
create trigger append_only before update or delete or truncate on charge execute function refuse_change();
create trigger append_only before update or delete or truncate on payment execute function refuse_change();
create trigger derived before insert or update or delete or truncate on account
    when (pg_trigger_depth() = 0) execute function refuse_change();
