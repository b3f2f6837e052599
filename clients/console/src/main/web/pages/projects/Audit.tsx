// SPDX-License-Identifier: Apache-2.0
import { type AuditEntry, auditSentence, withSteps } from "../../core/audit";
import { pathOf } from "../../core/route";
import type { Scope } from "../../shell/scope";
import { Empty, Loaded } from "../../ui/feedback";
import { usePoll } from "../../ui/hooks";
import { Page } from "../../ui/layout";
import { Table } from "../../ui/Table";
import { Name, Time } from "../../ui/values";

const Sentence = ({ entry }: { entry: AuditEntry }) => (
  <span title={`${entry.verb} ${entry.resource}/${entry.name}`}>{auditSentence(entry)}</span>
);

const Change = ({ row }: { row: AuditEntry & { steps: AuditEntry[] } }) =>
  row.steps.length === 0 ? (
    <Sentence entry={row} />
  ) : (
    <details>
      <summary>
        <Sentence entry={row} />
      </summary>
      {row.steps.map((step) => (
        <p key={step.time} class="muted">
          <Sentence entry={step} />
        </p>
      ))}
    </details>
  );

export function Audit({ scope }: { scope: Scope }) {
  const trail = usePoll<{ items: AuditEntry[] }>(`${pathOf("projects", scope.name, "audit")}?limit=500`);
  return (
    <Page title="Audit trail" about="Who changed what in this project, through the console, the CLI or kubectl.">
      <Loaded from={trail}>
        {({ items }) => (
          <Table
            label="entries"
            rows={withSteps(items).map((entry, index) => ({ ...entry, index }))}
            id={(row) => row.index}
            text={(row) => `${row.user} ${row.verb} ${row.resource} ${auditSentence(row)}`}
            columns={[
              {
                title: "By",
                kind: "words",
                cell: (row) => (
                  <>
                    <Name value={row.user} />
                    <p class="muted">
                      <Time value={row.time} />
                    </p>
                  </>
                ),
              },
              {
                title: "Change",
                cell: (row) => <Change row={row} />,
              },
            ]}
            empty={
              <Empty icon="audit" title="Nothing has been recorded yet">
                Changes by members appear here.
              </Empty>
            }
          />
        )}
      </Loaded>
    </Page>
  );
}
