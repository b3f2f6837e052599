// SPDX-License-Identifier: Apache-2.0
import { useState } from "preact/hooks";
import { acrossNodes, lineKey, meterName, month, type StatementLine, usage } from "../../core/bill";
import { dollars, price } from "../../core/money";
import { Loaded } from "../../ui/feedback";
import { Select } from "../../ui/fields";
import { usePoll } from "../../ui/hooks";
import { Card } from "../../ui/layout";
import { Table } from "../../ui/Table";
import { accountPath } from "../../wallet/payments";

const MONTHS = 12;

export function Statement({ project }: { project: string }) {
  const [back, setBack] = useState(0);
  const { from, to } = month(new Date(), back);
  const statement = usePoll<{ chargeMicros: bigint; paidMicros: bigint; creditedMicros?: bigint; lines: StatementLine[] }>(
    `${accountPath(project, "statement")}?${new URLSearchParams({ from, to })}`,
    10_000,
  );
  const months = Array.from({ length: MONTHS }, (_, each): [string, string] => [`${each}`, month(new Date(), each).label]);
  const select = (
    <Select aria-label="Month" options={months} value={`${back}`} onChange={(event) => setBack(Number(event.currentTarget.value))} />
  );
  return (
    <Card title="Bill" actions={select}>
      <Loaded from={statement}>
        {({ chargeMicros, paidMicros, creditedMicros = 0n, lines }) => (
          <>
            <Table
              label="charges"
              rows={acrossNodes(lines)}
              id={lineKey}
              text={(row) => `${row.workload} ${meterName(row.meter)}`}
              columns={[
                { title: "Workload", cell: (row) => row.workload },
                { title: "Resource", cell: (row) => `${meterName(row.meter)}${row.adjustment ? " (adjustment)" : ""}` },
                { title: "Usage", kind: "wide number", cell: usage },
                { title: "Unit price", kind: "wide number", cell: (row) => price(row.priceNanos) },
                { title: "Charge", kind: "number", cell: (row) => dollars(row.chargeMicros) },
              ]}
              empty={<p class="muted">There are no charges in this month. Charges appear after each billing period has ended.</p>}
            />
            {lines.length > 0 && (
              <p class="total">
                {chargeMicros !== paidMicros && <span class="muted">{dollars(paidMicros)} paid · </span>}
                Total <strong>{dollars(chargeMicros)}</strong>
              </p>
            )}
            {creditedMicros > 0n && <p class="muted">{dollars(creditedMicros)} was credited, because nodes have failed.</p>}
          </>
        )}
      </Loaded>
    </Card>
  );
}
