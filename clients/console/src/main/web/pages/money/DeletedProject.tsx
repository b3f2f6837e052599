// SPDX-License-Identifier: Apache-2.0

import type { Account, Zone } from "../../api/types";
import { link } from "../../core/route";
import { usePoll } from "../../ui/hooks";
import { Page } from "../../ui/layout";
import { NotFound } from "../../ui/NotFound";
import { accountPath } from "../../wallet/payments";
import { ExactButton } from "./ExactButton";
import { Statement, StatementPage } from "./Statement";

/** A project that the user cannot open. After a deletion, its last primary owner and administrators can still read its bill. */
export function DeletedProject({ zone, name, path: [section, month] }: { zone: Zone; name: string; path: string[] }) {
  const account = usePoll<Account>(zone.billing ? accountPath(name) : undefined, 60_000);
  if (zone.billing && !account.data && !account.problem) return null;
  if (!account.data?.deleted) return <NotFound what="project" />;
  if (section === "billing" && month) return <StatementPage zone={zone} project={name} name={month} />;
  return (
    <Page title={name} parent={["Projects", link()]} about="This project was deleted. Its bill is kept." actions={<ExactButton />}>
      <Statement project={name} />
    </Page>
  );
}
