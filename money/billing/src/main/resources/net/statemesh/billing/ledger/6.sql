-- SPDX-License-Identifier: Apache-2.0

-- A row with a node key is what one payer's project has paid to that node in a period. It is held at least until it is due.
alter table held_earning drop constraint held_earning_pkey,
    add node_key text not null default '',
    add node text not null default '',
    add project text not null default '',
    add payer text not null default '',
    add from_credit boolean not null default false,
    add period bigint not null default 0,
    add due bigint not null default 0;
create index on held_earning (wallet);
create index on held_earning (node_key);

-- These nodes have failed their last challenge, or were failing recently.
create table node_holdback (node_key text primary key, doubted boolean not null, failed_until bigint not null);

-- This is what operators were not paid. The project is empty unless it got the amount as a credit.
create table deduction (
    period bigint not null,
    wallet text not null,
    node text not null,
    project text not null,
    reason text not null,
    amount bigint not null check (amount > 0)
);
create index on deduction (wallet);
create index on deduction (project, period);
create trigger append_only before update or delete or truncate on deduction execute function refuse_change();
