-- SPDX-License-Identifier: Apache-2.0
-- The project had this wallet, or none, from its previous row until the time "ends".
create table former_link (
    project text not null,
    ends bigint not null,
    wallet text not null,
    held_only boolean not null,
    primary key (project, ends)
);
create index on former_link (ends);

-- This is the length of a billing period. It is 0 until the service has first read the price list.
alter table ledger add period_seconds int not null default 0;
