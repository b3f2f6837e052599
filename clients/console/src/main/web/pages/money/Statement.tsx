// SPDX-License-Identifier: Apache-2.0

import { useState } from "preact/hooks";
import type { Zone } from "../../api/types";
import { acrossNodes, lineKey, meterName, month, monthOf, type StatementLine, usage } from "../../core/bill";
import { apportion, dollars, price, sum } from "../../core/money";
import { link } from "../../core/route";
import { Loaded } from "../../ui/feedback";
import { Select } from "../../ui/fields";
import { usePoll, useStore } from "../../ui/hooks";
import { Card, Facts, Page } from "../../ui/layout";
import { NotFound } from "../../ui/NotFound";
import { Table } from "../../ui/Table";
import { exactAmounts, Money } from "../../ui/values";
import { accountPath } from "../../wallet/payments";
import { ExactButton } from "./ExactButton";

const MONTHS = 12;

interface Bill {
  chargeMicros: bigint;
  paidMicros: bigint;
  creditedMicros?: bigint;
  lines: StatementLine[];
}

/** A printed statement has all rows on one page, and no filter that could hide some. */
function Charges({ project, from, to, whole }: { project: string; from: string; to: string; whole?: boolean }) {
  const bill = usePoll<Bill>(`${accountPath(project, "statement")}?${new URLSearchParams({ from, to })}`, 10_000);
  const exact = useStore(exactAmounts);
  return (
    <Loaded from={bill}>
      {({ chargeMicros, paidMicros, creditedMicros = 0n, lines }) => {
        const rows = acrossNodes(lines);
        const charges = rows.map((row) => row.chargeMicros);
        const shown = exact ? charges : apportion(charges);
        return (
          <>
            <Table
              label="charges"
              rows={rows.map((row, index) => ({ ...row, shown: shown[index] ?? 0n }))}
              id={lineKey}
              text={whole ? undefined : (row) => `${row.workload} ${meterName(row.meter)}`}
              pageRows={whole ? rows.length : undefined}
              columns={[
                { title: "Workload", cell: (row) => row.workload },
                { title: "Resource", cell: (row) => `${meterName(row.meter)}${row.adjustment ? " (adjustment)" : ""}` },
                { title: "Usage", kind: "wide number", cell: usage },
                { title: "Unit price", kind: "wide number", cell: (row) => price(row.priceNanos) },
                { title: "Charge", kind: "number", cell: (row) => <span title={dollars(row.chargeMicros)}>{dollars(row.shown)}</span> },
              ]}
              empty={<p class="muted">There are no charges in this month. Charges appear after each billing period has ended.</p>}
            />
            {lines.length > 0 && (
              <p class="total">
                {chargeMicros !== paidMicros && (
                  <span class="muted">
                    <Money micros={paidMicros} /> paid ·{" "}
                  </span>
                )}
                Total <strong title={dollars(chargeMicros)}>{dollars(sum(shown))}</strong>
              </p>
            )}
            {whole && sum(shown) !== chargeMicros && (
              <p class="muted">The charges are rounded to cents so that they add up. The exact total is {dollars(chargeMicros)}.</p>
            )}
            {creditedMicros > 0n && (
              <p class="muted">
                <Money micros={creditedMicros} /> was credited, because nodes have failed.
              </p>
            )}
          </>
        );
      }}
    </Loaded>
  );
}

export function Statement({ project }: { project: string }) {
  const [back, setBack] = useState(0);
  const { from, to } = month(new Date(), back);
  const months = Array.from({ length: MONTHS }, (_, each): [string, string] => [`${each}`, month(new Date(), each).label]);
  const actions = (
    <>
      <a class="button" href={link("projects", project, "billing", from.slice(0, 7))}>
        Statement
      </a>
      <Select aria-label="Month" options={months} value={`${back}`} onChange={(event) => setBack(Number(event.currentTarget.value))} />
    </>
  );
  return (
    <Card title="Bill" actions={actions}>
      <Charges project={project} from={from} to={to} />
    </Card>
  );
}

export function StatementPage({ zone, project, owner, name }: { zone: Zone; project: string; owner?: string; name: string }) {
  const parent: [string, string] = ["Billing", link("projects", project, "billing")];
  const period = monthOf(name);
  if (!period) return <NotFound what="statement" back={parent} />;
  const { label, from, to } = period;
  const day = (millis: number) => new Date(millis).toISOString().slice(0, 10);
  const actions = (
    <>
      <ExactButton />
      <button type="button" class="primary" onClick={() => print()}>
        Print
      </button>
    </>
  );
  return (
    <Page title={`Statement for ${label}`} parent={parent} about="Amounts are in US dollars. This is not a tax invoice." actions={actions}>
      <Facts
        items={[
          ["Project", project],
          ["Owner", owner],
          ["Zone", `${zone.name} (${zone.url})`],
          ["Period", `${day(Date.parse(from))} to ${day(Date.parse(to) - 1)} (UTC)`],
          ["Issued", `${day(Date.now())}${Date.now() < Date.parse(to) ? ", before the month has ended" : ""}`],
        ]}
      />
      <Charges project={project} from={from} to={to} whole />
    </Page>
  );
}
