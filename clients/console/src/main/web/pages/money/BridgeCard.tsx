// SPDX-License-Identifier: Apache-2.0
import type { Bridge, WalletSummary } from "../../api/types";
import type { Fields } from "../../core/deploy";
import { duration } from "../../core/format";
import { cents, dollars } from "../../core/money";
import { link, pathOf } from "../../core/route";
import { go } from "../../shell/location";
import { FormButton } from "../../ui/actions";
import { Loaded, Notice } from "../../ui/feedback";
import { AmountField, SelectField } from "../../ui/fields";
import { usePoll } from "../../ui/hooks";
import { Card, Facts } from "../../ui/layout";
import { Table } from "../../ui/Table";
import { Copyable, Money, Status } from "../../ui/values";
import { connect } from "../../wallet/choice";
import { amountOf, startTransfer } from "../../wallet/payments";
import { Terms } from "./Deposit";
import { WalletChoice } from "./WalletChoice";

interface Holdings {
  foreignMicros: bigint;
  transfers: { id: string; direction: "deposit" | "withdrawal"; amountMicros: bigint; paid: boolean }[];
}

const ADVICE: Record<string, string> = {
  complete: "",
  unknown:
    "If your wallet shows the transaction as pending, wait for it. If it has failed or the wallet does not know it, nothing was sent.",
};

function Progress({ hash }: { hash: string }) {
  const transfer = usePoll<{ stage: string; text: string; amountMicros?: bigint }>(pathOf("market", "transfers", hash), 2000);
  return (
    <Loaded from={transfer}>
      {({ stage, text, amountMicros }) => (
        <Notice tone={stage === "complete" ? "good" : ""}>
          <strong role="status">{text}</strong>
          <p>
            {amountMicros !== undefined && `The amount is ${dollars(amountMicros)}. `}
            {ADVICE[stage] ?? "It continues if you close this page. Do not send it again."}
          </p>
          <Copyable text={hash} label="transaction hash" />
        </Notice>
      )}
    </Loaded>
  );
}

const Transfers = ({ transfers }: Pick<Holdings, "transfers">) => (
  <Table
    label="transfers"
    rows={transfers}
    id={(row) => row.id}
    columns={[
      { title: "Transfer", cell: (row) => row.id },
      { title: "Direction", cell: (row) => (row.direction === "deposit" ? "In" : "Out") },
      { title: "Amount", kind: "number", cell: (row) => <Money micros={row.amountMicros} /> },
      { title: "Status", cell: (row) => <Status value={row.paid ? "Complete" : "Pending"} /> },
    ]}
    empty={<p class="muted">This wallet has sent no transfers recently.</p>}
  />
);

function Actions({ bridge, summary, holdings }: { bridge: Bridge; summary: WalletSummary; holdings?: Holdings }) {
  const range = `From ${dollars(bridge.limits.minimumMicros)} to ${dollars(bridge.limits.perTransferMicros)}.`;
  const [here, there] = [`You have ${cents(summary.tokenMicros)}.`, holdings ? `You have ${cents(holdings.foreignMicros)} there.` : ""];
  // The hash goes into the URL, so that a reload keeps following the transfer.
  async function start({ kind = "out", amount }: Fields) {
    const checked = amountOf(amount);
    go(`${link("wallet")}?transfer=${await startTransfer(await connect(summary.wallet), bridge, kind, checked)}`);
  }
  return (
    <>
      <FormButton label="Bridge out" title={`Send to chain ${bridge.foreign.chainId}`} submit="Sign and send" work={start}>
        <WalletChoice />
        <AmountField hint={`${range} ${here} The tokens leave your wallet, not your billing balance, and arrive at the same address.`} />
      </FormButton>
      <FormButton label="Bridge in" title={`Receive from chain ${bridge.foreign.chainId}`} submit="Approve and send" work={start}>
        <WalletChoice />
        <AmountField hint={`${range} ${there} Your wallet sends an approval and a deposit, which cost gas on that chain.`} />
        <SelectField
          label="Credit to"
          name="kind"
          options={[
            ["toBalance", "My billing balance"],
            ["toWallet", "My wallet"],
          ]}
        />
        <Terms summary={summary} />
      </FormButton>
    </>
  );
}

export function BridgeCard({ summary, transfer }: { summary: WalletSummary; transfer: string | null }) {
  const bridge = usePoll<Bridge>("/market/bridge", 10_000);
  const holdings = usePoll<Holdings>(bridge.data?.enabled ? pathOf("market", "bridge", summary.wallet) : undefined, 15_000);
  return (
    <Card
      title="Bridge"
      actions={bridge.data?.enabled && !bridge.data.paused && <Actions bridge={bridge.data} summary={summary} holdings={holdings.data} />}
    >
      {transfer && <Progress hash={transfer} />}
      <Loaded from={bridge}>
        {({ enabled, paused, foreign, limits, threshold, attesters }) =>
          enabled ? (
            <Facts
              items={[
                [
                  "Status",
                  paused ? "A guardian has paused the bridge." : `Open. ${threshold} of ${attesters} attesters sign each transfer.`,
                ],
                ["Other chain", `Chain ${foreign.chainId}`],
                ["Token there", <Copyable text={foreign.token} label="token's address" />],
                ["Your tokens there", holdings.data && <Money micros={holdings.data.foreignMicros} />],
                ["Delay", `Transfers above ${dollars(limits.largeMicros)} wait for ${duration(limits.delaySeconds)}.`],
                ["Risk", "The contracts have had no outside audit."],
              ]}
            />
          ) : (
            <p class="muted">This zone offers no bridge to another chain. Stablecoins can be sent to your address on the zone's chain.</p>
          )
        }
      </Loaded>
      {bridge.data?.enabled && <Loaded from={holdings}>{({ transfers }) => <Transfers transfers={transfers} />}</Loaded>}
    </Card>
  );
}
