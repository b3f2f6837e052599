-- SPDX-License-Identifier: Apache-2.0

-- The periods of version 1 rounded every line down. They are adjusted and verified in the same way.
alter table period add hourly_rounding boolean not null default false;
alter table period alter hourly_rounding set default true;

-- A period that started before the limit changed may be charged up to the previous limit.
alter table project add previous_limit bigint not null default -1, add limit_changed bigint not null default 0;
