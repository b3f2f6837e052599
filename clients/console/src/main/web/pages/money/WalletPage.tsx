// SPDX-License-Identifier: Apache-2.0

import { useState } from "preact/hooks";
import type { Session, WalletSummary, Zone } from "../../api/types";
import { cents, plainDollars } from "../../core/money";
import { ActionButton, FormButton } from "../../ui/actions";
import { Empty, Loaded } from "../../ui/feedback";
import { AmountField } from "../../ui/fields";
import { usePoll } from "../../ui/hooks";
import { Page, Stats } from "../../ui/layout";
import { Copyable, Money } from "../../ui/values";
import { connect } from "../../wallet/choice";
import { amountOf, pay } from "../../wallet/payments";
import { BridgeCard } from "./BridgeCard";
import { DepositButton, walletPath } from "./Deposit";
import { ExactButton } from "./ExactButton";
import { NoBilling } from "./FundsNotice";
import { LimitCard } from "./LimitCard";
import { WalletChoice } from "./WalletChoice";

function Withdraw({ wallet, withdrawableMicros }: WalletSummary) {
  async function withdraw(typed = "") {
    const amount = typed.trim().toLowerCase() === "all" ? plainDollars(withdrawableMicros) : amountOf(typed);
    await pay(await connect(wallet), "withdraw", amount);
    return `Requested $${amount}. The zone pays it when the current billing period is settled.`;
  }
  return (
    <FormButton label="Withdraw" title="Withdraw to your wallet" submit="Sign and withdraw" work={({ amount }) => withdraw(amount)}>
      <WalletChoice />
      <AmountField hint={`Up to ${cents(withdrawableMicros)}, or "all". Projects without funds are paused.`} />
    </FormButton>
  );
}

export function WalletPage({ zone, session, transfer }: { zone: Zone; session: Session; transfer: string | null }) {
  const [address, setAddress] = useState(session.wallet ?? undefined);
  const summary = usePoll<WalletSummary>(zone.billing && address ? walletPath(address) : undefined);
  if (!zone.billing || !address) {
    const button = (
      <>
        <WalletChoice />
        <ActionButton tone="primary" work={async () => setAddress((await connect()).address)}>
          Connect wallet
        </ActionButton>
      </>
    );
    return (
      <Page title="Wallet">
        {zone.billing ? (
          <Empty icon="wallet" title="No wallet is connected" action={button}>
            Connect an Ethereum wallet to deposit stablecoins. One balance pays for all projects that you link to it.
          </Empty>
        ) : (
          <NoBilling />
        )}
      </Page>
    );
  }
  const actions = summary.data && [
    <ExactButton key="exact" />,
    <Withdraw key="out" {...summary.data} />,
    <DepositButton key="in" wallet={address} />,
  ];
  return (
    <Page title="Wallet" about={<Copyable text={address} label="address" />} actions={actions}>
      <Loaded from={summary}>
        {(loaded) => (
          <>
            <Stats
              items={[
                ["In your wallet", <Money micros={loaded.tokenMicros} />, "Stablecoins on the chain"],
                [
                  "Available",
                  <Money micros={loaded.freeMicros} />,
                  loaded.withdrawingMicros > 0n
                    ? ["Withdrawing ", <Money micros={loaded.withdrawingMicros} />]
                    : "Billing balance in this zone",
                ],
                ["Held", <Money micros={loaded.heldMicros} />, "Reserved for running projects"],
                ["Spent", <Money micros={loaded.spentMicros} />, "By all projects, in total"],
              ]}
            />
            {loaded.potVersion > 1 && <LimitCard summary={loaded} />}
            <BridgeCard summary={loaded} transfer={transfer} />
          </>
        )}
      </Loaded>
    </Page>
  );
}
