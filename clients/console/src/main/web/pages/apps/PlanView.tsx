// SPDX-License-Identifier: Apache-2.0
import type { Plan } from "../../api/types";
import { consoleText, warningsIn } from "../../core/advice";
import type { DeployRequest } from "../../core/deploy";
import { planLines } from "../../core/labels";
import { centsUp, dollars } from "../../core/money";
import { link, pathOf } from "../../core/route";
import { Notice, ProblemView } from "../../ui/feedback";
import { type Planned as PlannedAs, usePlanned } from "../../ui/planning";

const HOURS_IN_30_DAYS = 720n;

type Planned = PlannedAs<DeployRequest, Plan>;

export const usePlan = (project: string, build: () => DeployRequest | undefined): Planned =>
  usePlanned(pathOf("projects", project, "plan"), build);

function NoPrice({ billing, unpriced = [] }: { billing: boolean; unpriced?: string[] }) {
  if (!billing) return <p class="muted">No price applies, because this zone does not bill.</p>;
  const cause = unpriced.length > 0 ? `${unpriced.join(", ")} cannot be priced in advance` : "the plan has no application";
  return (
    <Notice tone="warn">
      <p>
        There is no total, because {cause}. The <a href={link("zones")}>zone's prices</a> apply.
      </p>
    </Notice>
  );
}

export const HourlyPrice = ({ hourly, plus }: { hourly: bigint; plus: string }) => (
  <div>
    <p>
      <span class="figure">{centsUp(hourly * HOURS_IN_30_DAYS)}</span> per 30 days
    </p>
    <p class="muted">
      That is {dollars(hourly)} per hour at most, plus {plus}.
    </p>
  </div>
);

export function PlanView({ plan: { data, problem, request }, billing }: { plan: Planned; billing: boolean }) {
  const hourly = data?.maxHourlyMicros ?? undefined;
  // A Compose file has one such note for each service, and none of them includes the other services.
  const [balance, ...partial] = data?.notes?.filter((note) => /^(Balance:|The zone pays)/.test(note)) ?? [];
  const objects = [...(data?.applications ?? []), ...(data?.objects ?? [])];
  return (
    <div class="stack" aria-live="polite">
      <ProblemView problem={problem} />
      {!data && !problem && <p class="muted">{request ? "Checking…" : "Choose what to deploy to see its price."}</p>}
      {data && hourly === undefined && <NoPrice billing={billing} unpriced={data.unpriced} />}
      {hourly !== undefined && <HourlyPrice hourly={hourly} plus="traffic to clients" />}
      {objects.map((object) => (
        <details key={`${"kind" in object && object.kind}/${object.name}`} open={object.change === "updated"}>
          <summary>
            {"kind" in object && `${object.kind === "Service" ? "The private address" : object.kind} `}
            <strong>{object.name}</strong> {object.change === "unchanged" ? "stays unchanged" : `will be ${object.change}`}
          </summary>
          <pre class="plain">{"kind" in object ? object.kind : planLines(object.changes ?? [], object.name).join("\n")}</pre>
        </details>
      ))}
      {warningsIn(data?.notes ?? []).map((warning) => (
        <p key={warning} class="notice warn">
          {warning}
        </p>
      ))}
      {balance && partial.length === 0 && <p class="muted">{consoleText(balance)}</p>}
    </div>
  );
}
