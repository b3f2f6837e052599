-- SPDX-License-Identifier: Apache-2.0

-- The zone's wallet does not pay for the projects that users create themselves.
alter table project add self_service boolean not null default false;
