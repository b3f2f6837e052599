// SPDX-License-Identifier: Apache-2.0
import { kubePath, withName } from "../../api/kube";
import type { Application, Failure, History } from "../../api/resources";
import { bytes, cores, quantity, shortDigests, words } from "../../core/format";
import { Problem } from "../../core/problem";
import type { Scope } from "../../shell/scope";
import { Loaded, Notice, ProblemView } from "../../ui/feedback";
import { useWatch } from "../../ui/hooks";
import { Card, Facts, Stats } from "../../ui/layout";
import { Table } from "../../ui/Table";
import { Copyable, Name, Status, Time, WebLink } from "../../ui/values";
import { replicasOf } from "./Applications";
import { RecentMetrics } from "./Metrics";

const EVENT_ROWS = 10;

export interface TabProps {
  scope: Scope;
  application: Application;
}

function failureOf({ release, message, logLines = [], rolledBackTo }: Failure): Problem {
  const outcome = rolledBackTo ? `failed, and was rolled back to release ${rolledBackTo}` : "failed";
  return new Problem(`Release ${release} ${outcome}.`, { evidence: [message, ...logLines] });
}

const list = (items: preact.ComponentChildren[] = []) => items.length > 0 && items.map((item) => <div key={item}>{item}</div>);

export function Overview({ scope, application }: TabProps) {
  const { spec, status } = application;
  const reserved = (resource: "cpu" | "memory") =>
    spec.containers.reduce((total, { resources }) => total + quantity(resources?.requests?.[resource] ?? resources?.limits?.[resource]), 0);
  const trouble = status?.conditions?.find((condition) => condition.status === "False" && condition.message);
  const variables = spec.containers.flatMap(({ env = [] }) => env);
  return (
    <>
      {status?.release?.failure && <ProblemView problem={failureOf(status.release.failure)} />}
      {trouble && !["Serving", "Stopped"].includes(status?.phase ?? "") && <Notice tone="warn">{trouble.message}</Notice>}
      <Stats
        items={[
          ["Ready replicas", replicasOf(application)],
          ["Release", status?.release?.number ?? "None"],
          ["CPU per replica", reserved("cpu") ? cores(reserved("cpu")) : "Default"],
          ["Memory per replica", reserved("memory") ? bytes(reserved("memory")) : "Default"],
        ]}
      />
      <RecentMetrics scope={scope} application={application} />
      <Card title="Replicas">
        <Table
          label="replicas"
          rows={status?.replicaStatuses ?? []}
          id={(row) => row.name}
          columns={[
            { title: "Name", cell: (row) => [<code key="name">{row.name}</code>, row.message && <p class="muted">{row.message}</p>] },
            { title: "State", cell: (row) => <Status value={row.state} /> },
            { title: "Node", kind: "wide", cell: (row) => row.node },
            { title: "Restarts", kind: "wide number", cell: (row) => row.restarts ?? 0 },
            { title: "Since", kind: "wide number", cell: (row) => <Time value={row.since} /> },
          ]}
          empty={<p class="muted">No replica is running.</p>}
        />
      </Card>
      <Card title="Configuration">
        <Facts
          items={[
            [
              "Image",
              list(
                spec.containers.map(({ name, image }) => (
                  <Copyable key={name} text={image} label={`image of ${name}`}>
                    {shortDigests(image)}
                  </Copyable>
                )),
              ),
            ],
            ["Addresses", list(status?.urls?.map((url) => <WebLink key={url} url={url} />))],
            ["Mounts", list([...(spec.volumes ?? []), ...(spec.shared ?? [])].map(({ name, path }) => `${name} at ${path}`))],
            [
              "Variables",
              list(variables.map(({ name, value = "", secret }) => <code key={name}>{`${name}=${secret ? "(secret)" : value}`}</code>)),
            ],
          ]}
        />
      </Card>
      <Events project={scope.name} application={application.metadata.name} />
    </>
  );
}

export function Events({ project, application }: { project: string; application: string }) {
  const history = useWatch<History>(withName(kubePath(project, "histories"), `application.${application}`));
  return (
    <Card title="Events">
      <Loaded from={history}>
        {([found]) => (
          <Table
            label="events"
            pageRows={EVENT_ROWS}
            rows={(found?.spec.entries ?? []).map((entry, index) => ({ ...entry, index })).reverse()}
            id={(row) => row.index}
            text={(row) => `${words(row.reason)} ${row.message} ${row.actor}`}
            columns={[
              { title: "Time", cell: (row) => <Time value={row.last} /> },
              {
                title: "Reason",
                kind: "wide",
                cell: (row) => <span class={row.warning ? "status warn" : "status"}>{words(row.reason)}</span>,
              },
              {
                title: "Message",
                cell: (row) => `${shortDigests(row.message ?? row.reason)}${(row.count ?? 1) > 1 ? ` (${row.count} times)` : ""}`,
              },
              { title: "By", kind: "wide number", cell: (row) => <Name value={row.actor} /> },
            ]}
            empty={<p class="muted">No events are recorded for the last 30 days.</p>}
          />
        )}
      </Loaded>
    </Card>
  );
}
