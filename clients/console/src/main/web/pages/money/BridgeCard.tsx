// SPDX-License-Identifier: Apache-2.0
import type { Bridge, WalletSummary } from "../../api/types";
import type { Fields } from "../../core/deploy";
import { duration } from "../../core/format";
import { dollars } from "../../core/money";
import { link, pathOf } from "../../core/route";
import { go } from "../../shell/location";
import { FormButton } from "../../ui/actions";
import { Loaded, Notice } from "../../ui/feedback";
import { AmountField, SelectField } from "../../ui/fields";
import { usePoll } from "../../ui/hooks";
import { Card, Facts } from "../../ui/layout";
import { Copyable } from "../../ui/values";
import { connect } from "../../wallet/choice";
import { amountOf, startTransfer } from "../../wallet/payments";
import { Terms } from "./Deposit";
import { WalletChoice } from "./WalletChoice";

function Progress({ hash }: { hash: string }) {
  const transfer = usePoll<{ stage: string; text: string }>(pathOf("market", "transfers", hash), 2000);
  return (
    <Loaded from={transfer}>
      {({ stage, text }) => (
        <Notice tone={stage === "complete" ? "good" : ""}>
          <strong role="status">{text}</strong>
          {stage !== "complete" && <p>It continues if you close this page. Do not send it again.</p>}
          <Copyable text={hash} label="transaction hash" />
        </Notice>
      )}
    </Loaded>
  );
}

function Actions({ bridge, summary }: { bridge: Bridge; summary: WalletSummary }) {
  const range = `From ${dollars(bridge.limits.minimumMicros)} to ${dollars(bridge.limits.perTransferMicros)}.`;
  // The hash goes into the URL, so that a reload keeps following the transfer.
  async function start({ kind = "out", amount }: Fields) {
    const checked = amountOf(amount);
    go(`${link("wallet")}?transfer=${await startTransfer(await connect(summary.wallet), bridge, kind, checked)}`);
  }
  return (
    <>
      <FormButton label="Bridge out" title={`Send to chain ${bridge.foreign.chainId}`} submit="Sign and send" work={start}>
        <WalletChoice />
        <AmountField hint={`${range} The tokens leave your wallet, not your billing balance, and arrive at the same address.`} />
      </FormButton>
      <FormButton label="Bridge in" title={`Receive from chain ${bridge.foreign.chainId}`} submit="Approve and send" work={start}>
        <WalletChoice />
        <AmountField hint={`${range} Your wallet sends an approval and a deposit, which cost gas on that chain.`} />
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
  return (
    <Card title="Bridge" actions={bridge.data?.enabled && !bridge.data.paused && <Actions bridge={bridge.data} summary={summary} />}>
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
                ["Delay", `Transfers above ${dollars(limits.largeMicros)} wait for ${duration(limits.delaySeconds)}.`],
                ["Risk", "The contracts have had no outside audit."],
              ]}
            />
          ) : (
            <p class="muted">This zone offers no bridge to another chain. Stablecoins can be sent to your address on the zone's chain.</p>
          )
        }
      </Loaded>
    </Card>
  );
}
