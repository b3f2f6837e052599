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
  if (balanceOf(account) === 0n && account.requiredMicros <= 1n) return "This project has no funds yet, so it cannot start anything.";
  if (account.state === "OutOfFunds" && balanceOf(account) >= account.requiredMicros)
    return "The funds have arrived. The project resumes shortly.";
  return {
    FundsLow: "The project's funds or its spend limit last less than 7 days.",
    PausePending: "The project will be paused shortly, because its funds or its spend limit are almost used up.",
    OutOfFunds: `The project is paused until it has ${dollars(account.requiredMicros)}. Its data is kept.`,
    SpendLimitReached: "The project is paused, because it has reached this month's spend limit. Its data is kept.",
  }[account.state];
}

export const useAccount = (scope: Scope) => usePoll<Account>(scope.zone.billing ? accountPath(scope.name) : undefined);

export const FundsNotice = ({ scope }: { scope: Scope }) => <FundsWarning scope={scope} account={useAccount(scope).data} />;

export function FundsWarning({ scope, account }: { scope: Scope; account?: Account }) {
  const warning = account && warningOf(account);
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
