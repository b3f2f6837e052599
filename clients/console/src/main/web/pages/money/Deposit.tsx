// SPDX-License-Identifier: Apache-2.0

import { request } from "../../api/http";
import type { Account, WalletSummary } from "../../api/types";
import { dollars, parseDollars } from "../../core/money";
import { link, pathOf } from "../../core/route";
import { DialogButton, Form } from "../../ui/actions";
import { download } from "../../ui/download";
import { Loaded, Notice, ProblemView } from "../../ui/feedback";
import { AmountField } from "../../ui/fields";
import { usePoll } from "../../ui/hooks";
import { Facts } from "../../ui/layout";
import { Money, Name } from "../../ui/values";
import { useAddress } from "../../wallet/address";
import { connect } from "../../wallet/choice";
import { accountPath, amountOf, consent, fund, limitAfter } from "../../wallet/payments";
import { LinkForm } from "./Payer";
import { WalletChoice } from "./WalletChoice";

export const walletPath = (address: string) => pathOf("market", "wallets", address);

/** What a customer trusts the zone with. It stands before every deposit. */
export function Terms({ summary }: { summary: WalletSummary }) {
  if (summary.potVersion === 1) {
    return <strong>You cannot add to your balance until the zone's owner migrates to a contract that protects deposits.</strong>;
  }
  return (
    <small>
      The zone can take no more than your hourly limit, and cannot refuse a withdrawal.{" "}
      {summary.arbiter ? `${summary.arbiter} decides disputes.` : "It decides disputes itself."} Your deposit goes to the zone's escrow
      account on the chain, which is called its pot.{" "}
      <button type="button" class="link" onClick={() => download("pot.json", JSON.stringify(summary.pot))}>
        Download pot.json
      </button>{" "}
      and keep it: the file identifies that account, so that you can recover your balance if the zone disappears.
    </small>
  );
}

const limitText = ({ hourlyLimitMicros }: WalletSummary) =>
  hourlyLimitMicros === null
    ? "Twice the cost of your projects, and at least the deposit divided over a week. You can change it on the page Wallet."
    : dollars(hourlyLimitMicros);

interface Props {
  /** The account that must pay. Without it, the account that is selected in the wallet pays. */
  wallet?: string;
  /** A project that has no wallet yet, and gets this one. */
  linkTo?: string;
}

function Deposit({ wallet, linkTo, close }: Props & { close: () => void }) {
  const { address, problem } = useAddress(wallet);
  const summary = usePoll<WalletSummary>(address && walletPath(address));

  // Both signatures come first, so that a refused one neither repeats a deposit nor links an empty wallet.
  async function deposit(typed?: string) {
    const amount = amountOf(typed);
    const signer = await connect(address);
    const isLinked = !linkTo || (await request<Account>("GET", accountPath(linkTo))).wallet === address;
    const signed = !isLinked && (await consent(signer, linkTo));
    const [micros, current] = [parseDollars(amount) ?? 0n, await request<WalletSummary>("GET", walletPath(signer.address))];
    await fund(signer, "deposit", current, micros);
    if (signed) await request("POST", accountPath(linkTo, "wallet"), signed);
    const limit = `The zone can charge at most ${dollars(limitAfter(current, micros))} per hour.`;
    return `Deposited $${amount}. It appears in the balance in a few seconds. ${limit}`;
  }

  // A wallet that was funded through the bridge has nothing to deposit, and only needs the link.
  if (linkTo && address && summary.data?.tokenMicros === 0n && summary.data.freeMicros > 0n) {
    return (
      <div class="stack">
        <p>
          This wallet already has <Money micros={summary.data.freeMicros} /> in its billing balance, which can pay for the project.
        </p>
        <WalletChoice />
        <LinkForm project={linkTo} wallet={address} close={close} />
      </div>
    );
  }

  return (
    <Form submit="Sign and deposit" work={({ amount }) => deposit(amount)} close={close}>
      <WalletChoice />
      <ProblemView problem={problem} />
      <AmountField hint={`The zone pays the gas. ${linkTo ? "Your wallet asks twice: to pay for this project, and to deposit." : ""}`} />
      {address && (
        <Loaded from={summary}>
          {(loaded) => (
            <>
              <Facts
                items={[
                  ["From", <Name value={address} />],
                  ["It holds", <Money micros={loaded.tokenMicros} />],
                  ["Hourly limit", loaded.potVersion > 1 && limitText(loaded)],
                ]}
              />
              {loaded.tokenMicros === 0n && (
                <Notice>
                  <p>
                    This wallet has no stablecoins on the zone's chain. <a href={link("wallet")}>Bring some through the bridge</a>, or have
                    them sent to your address.{linkTo && " Then return here, and choose Add funds again."}
                  </p>
                </Notice>
              )}
              <Terms summary={loaded} />
            </>
          )}
        </Loaded>
      )}
    </Form>
  );
}

export const DepositButton = ({ isMain = true, ...props }: Props & { isMain?: boolean }) => (
  <DialogButton label="Add funds" title="Add funds" tone={isMain ? "primary" : ""}>
    {(close) => <Deposit {...props} close={close} />}
  </DialogButton>
);
