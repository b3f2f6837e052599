// SPDX-License-Identifier: Apache-2.0

import { request } from "../../api/http";
import type { Account } from "../../api/types";
import { exceedsWalletLimit, neededSpendLimit, proposedLimit, stateOf, warningOf } from "../../core/funds";
import { dollars } from "../../core/money";
import { link } from "../../core/route";
import type { Scope } from "../../shell/scope";
import { FormButton } from "../../ui/actions";
import { Loaded, Notice } from "../../ui/feedback";
import { Card, Facts, Page, Stats } from "../../ui/layout";
import { Copyable, Money, Status } from "../../ui/values";
import { accountPath, amountOf } from "../../wallet/payments";
import { balanceFact, costFact } from "../apps/ProjectSummary";
import { DepositButton } from "./Deposit";
import { ExactButton } from "./ExactButton";
import { NoBilling, useAccount } from "./FundsNotice";
import { HourlyLimitButton } from "./LimitCard";
import { LinkButton, UnlinkButton } from "./Payer";
import { PresetField } from "./PresetField";
import { Statement } from "./Statement";

function SpendLimitButton({ account, label, tone }: { account: Account; label: string; tone?: "primary" }) {
  const save = (amount = "") =>
    request("POST", accountPath(account.project, "limit"), { amount: amount.trim() ? amountOf(amount) : "none" });
  return (
    <FormButton label={label} tone={tone} title="Limit monthly spending" submit="Save" work={({ amount }) => save(amount)}>
      <PresetField
        label="Dollars per calendar month"
        micros={account.limitMicros}
        hint="The project is paused when it reaches the limit. Leave this empty for no limit."
      />
    </FormButton>
  );
}

const payerOf = ({ wallet, sponsored }: Account) => (wallet && !sponsored ? wallet : undefined);

const Settings = ({ account }: { account: Account }) => (
  <>
    <SpendLimitButton account={account} label="Spend limit" />
    <LinkButton project={account.project} />
    {payerOf(account) && <UnlinkButton project={account.project} />}
  </>
);

/** The main button removes what pauses the project. */
function Remedies({ account }: { account: Account }) {
  const payer = payerOf(account);
  const needsSpendLimit = neededSpendLimit(account) !== undefined;
  const needsWalletLimit = !needsSpendLimit && exceedsWalletLimit(account);
  return (
    <>
      <DepositButton wallet={payer} linkTo={payer ? undefined : account.project} isMain={!needsSpendLimit && !needsWalletLimit} />
      {needsSpendLimit && <SpendLimitButton account={account} label="Raise spend limit" tone="primary" />}
      {needsWalletLimit && (
        <HourlyLimitButton
          label={account.walletLimitMicros ? "Raise hourly limit" : "Set hourly limit"}
          tone="primary"
          wallet={account.wallet}
          proposedMicros={proposedLimit(account)}
        />
      )}
    </>
  );
}

export function Billing({ scope }: { scope: Scope }) {
  const account = useAccount(scope);
  const { data } = account;
  return (
    <Page
      title="Billing"
      status={data?.wallet && <Status value={stateOf(data)} />}
      actions={data && [<ExactButton key="exact" />, scope.isOwner && <Remedies key="remedies" account={data} />]}
    >
      {scope.zone.billing ? <Loaded from={account}>{(loaded) => <Funds scope={scope} account={loaded} />}</Loaded> : <NoBilling />}
    </Page>
  );
}

function Funds({ scope, account }: { scope: Scope; account: Account }) {
  const warning = warningOf(account);
  return (
    <>
      {warning && <Notice tone="warn">{warning}</Notice>}
      <Stats
        items={[
          balanceFact(account),
          costFact(account),
          [
            "This month",
            <Money micros={account.monthMicros} />,
            account.limitMicros === null ? "No monthly limit" : `Limit ${dollars(account.limitMicros)}`,
          ],
        ]}
      />
      <Statement project={scope.name} />
      <Card title="Payment" actions={scope.isOwner && <Settings account={account} />}>
        <Facts
          items={[
            [
              "Paid by",
              account.sponsored ? "The zone's wallet" : account.wallet ? <Copyable text={account.wallet} label="address" /> : "No wallet",
            ],
            ["Available", !account.sponsored && [<Money micros={account.availableMicros} />, ", shared by all projects of the wallet"]],
            ["Held", [<Money micros={account.heldMicros} />, ", reserved for the next two billing periods"]],
            [
              "Hourly limit",
              account.walletLimitMicros !== null && [
                account.walletLimitMicros === 0n ? "None yet" : dollars(account.walletLimitMicros),
                ", which the wallet's holder sets on the page ",
                <a href={link("wallet")}>Wallet</a>,
              ],
            ],
            ["Credit", account.creditMicros > 0n && [<Money micros={account.creditMicros} />, ", which is spent first"]],
          ]}
        />
      </Card>
    </>
  );
}
