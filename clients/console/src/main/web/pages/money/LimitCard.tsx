// SPDX-License-Identifier: Apache-2.0

import type { WalletSummary } from "../../api/types";
import { limitWarning } from "../../core/funds";
import { cents, dollars } from "../../core/money";
import { FormButton } from "../../ui/actions";
import { Notice } from "../../ui/feedback";
import { Card, Facts } from "../../ui/layout";
import { connect } from "../../wallet/choice";
import { amountOf, fund, limitAfter, pay } from "../../wallet/payments";
import { PresetField } from "./PresetField";
import { WalletChoice } from "./WalletChoice";

interface LimitProps {
  label: string;
  tone?: "primary";
  wallet: string;
  proposedMicros: bigint | null;
}

export function HourlyLimitButton({ label, tone, wallet, proposedMicros }: LimitProps) {
  const save = async (amount?: string) => pay(await connect(wallet), "limit", amountOf(amount)).then(() => "The limit was saved.");
  return (
    <FormButton label={label} tone={tone} title="Limit what the zone can charge" submit="Sign and save" work={({ amount }) => save(amount)}>
      <WalletChoice />
      <PresetField
        label="Dollars per hour"
        micros={proposedMicros}
        required
        hint="The limit applies to all projects of the wallet together, including their traffic."
      />
    </FormButton>
  );
}

function Actions({ summary }: { summary: WalletSummary }) {
  const { wallet, movableMicros, movingMicros } = summary;
  const move = async () =>
    fund(await connect(wallet), "move", summary, movableMicros).then(() => "The zone moves your balance after its next settlement.");
  return (
    <>
      {movableMicros > 0n && movingMicros === 0n && (
        <FormButton label="Move balance" title="Move to the new pot" submit="Sign and move" work={move}>
          <p>
            {cents(movableMicros)} of your balance is in the zone's former pot, where no limit protects it. One signature moves it, with a
            limit of {dollars(limitAfter(summary, movableMicros))} per hour. Your projects keep running.
          </p>
          <WalletChoice />
        </FormButton>
      )}
      <HourlyLimitButton label="Set limit" wallet={wallet} proposedMicros={summary.hourlyLimitMicros} />
    </>
  );
}

export function LimitCard({ summary }: { summary: WalletSummary }) {
  const { hourlyMicros, hourlyLimitMicros, movingMicros } = summary;
  const warning = limitWarning(hourlyMicros, hourlyLimitMicros);
  return (
    <Card title="Hourly limit" actions={<Actions summary={summary} />}>
      {warning && <Notice tone="warn">{warning}</Notice>}
      <Facts
        items={[
          [
            "Limit",
            hourlyLimitMicros === null
              ? "None yet. A deposit from the bridge pays for nothing until you set one."
              : dollars(hourlyLimitMicros),
          ],
          ["Projects cost", dollars(hourlyMicros)],
          ["Moving", movingMicros > 0n && `${cents(movingMicros)} from the zone's former pot`],
        ]}
      />
    </Card>
  );
}
