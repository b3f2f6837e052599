-- SPDX-License-Identifier: Apache-2.0

-- The columns escrow and followed_block describe the current pot. A zone that has migrated also follows its former pot.
alter table ledger
    add pot_version int not null default 1,
    add pot_generation bigint not null default 0,
    add recovered_at bigint not null default 0,
    add former_escrow text not null default '',
    add former_block bigint not null default 0,
    add hold_back_seconds bigint not null default 0;

alter table account drop constraint no_overdraft,
    add constraint no_overdraft check (balance >= 0 or code like 'DEPOSITS:%' or code like 'OWED:%');

-- This is the end of the last period in which its wallet's allowance did not cover the project's charges.
alter table project add refused_at bigint not null default 0;

-- This is what the ledger knows of each wallet in a second-version pot, apart from its accounts.
create table pot_wallet (
    wallet text primary key,
    hourly_limit bigint not null default 0,
    over_limit boolean not null default false,
    spare bigint not null default 0,
    requested bigint not null default 0,
    requested_at bigint not null default 0,
    refunded bigint not null default 0
);

-- These parts of each wallet's totals belong to the former pot. The rest belongs to the current one.
create table former_total (
    wallet text primary key,
    deposited bigint not null,
    spent bigint not null,
    earned bigint not null,
    withdrawn bigint not null
);

create table held_earning (wallet text not null, booked bigint not null, amount bigint not null, primary key (wallet, booked));

create table move (wallet text primary key, amount bigint not null, deadline bigint not null, deposit text not null);
