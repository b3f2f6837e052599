// SPDX-License-Identifier: Apache-2.0
import type { Account } from "../../api/types";
import { dollars } from "../../core/money";
import { link } from "../../core/route";
import type { Scope } from "../../shell/scope";
import { Notice } from "../../ui/feedback";
import { usePoll } from "../../ui/hooks";
import { accountPath } from "../../wallet/payments";

export const balanceOf = (account: Account) => account.availableMicros + account.heldMicros + account.creditMicros;

export function warningOf(account: Account): string | undefined {
  if (!account.wallet && balanceOf(account) === 0n) return "This project has no funds yet, so it cannot start anything.";
  return {
    FundsLow: "The project's funds or its spend limit last less than 7 days.",
    PausePending: "The project will be paused shortly, because its funds or its spend limit are almost used up.",
    OutOfFunds: `The project is paused until it has ${dollars(account.requiredMicros)}. Its data is kept.`,
    SpendLimitReached: "The project is paused, because it has reached this month's spend limit. Its data is kept.",
  }[account.state];
}

export function FundsNotice({ scope }: { scope: Scope }) {
  const { data } = usePoll<Account>(scope.zone.billing ? accountPath(scope.name) : undefined, 10_000);
  const warning = data && warningOf(data);
  if (!warning) return null;
  return (
    <Notice tone="warn">
      <p>
        {warning} <a href={link("projects", scope.name, "billing")}>Open billing</a>
      </p>
    </Notice>
  );
}

export const NoBilling = () => <Notice>This zone does not bill, so it has no balances, payments or earnings.</Notice>;
