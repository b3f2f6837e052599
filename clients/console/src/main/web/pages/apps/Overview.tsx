// SPDX-License-Identifier: Apache-2.0
import { startDeploy } from "../../api/deploys";
import { kubePath, withLabel, withName } from "../../api/kube";
import type { Failure, History } from "../../api/resources";
import { type Build, newestFirst } from "../../api/sources";
import { consoleText } from "../../core/advice";
import { unescaped } from "../../core/changes";
import { bytes, cores, quantity, shortDigests, words } from "../../core/format";
import { Problem } from "../../core/problem";
import { link } from "../../core/route";
import { sourceOf } from "../../core/sources";
import { FormButton } from "../../ui/actions";
import { Loaded, Notice, ProblemView } from "../../ui/feedback";
import { useWatch } from "../../ui/hooks";
import { Card, Facts, Stats } from "../../ui/layout";
import { Table } from "../../ui/Table";
import { Copyable, Name, Status, Time, WebLink } from "../../ui/values";
import { replicasOf } from "./Applications";
import { LastDeploy } from "./DeployLog";
import { RecentMetrics } from "./Metrics";
import type { TabProps } from "./tab";

const EVENT_ROWS = 10;

/** A failure that was rolled back is history once the application serves again. */
function ReleaseFailure({ failure, isServing }: { failure: Failure; isServing: boolean }) {
  const { release, message, logLines = [], rolledBackTo, time } = failure;
  const sentence = `Release ${release} ${rolledBackTo ? `failed, and was rolled back to release ${rolledBackTo}` : "failed"}.`;
  const evidence = [consoleText(message), ...logLines];
  if (!isServing) return <ProblemView problem={new Problem(sentence, { evidence })} />;
  return (
    <details class="notice">
      <summary>
        {sentence} <Time value={time} />
      </summary>
      <pre>{evidence.join("\n")}</pre>
    </details>
  );
}

function FailedBuild({ project, application }: { project: string; application: string }) {
  const [latest] = newestFirst(useWatch<Build>(withLabel(kubePath(project, "builds"), "source", application)).data ?? []);
  return latest?.status?.phase === "Failed" ? (
    <Notice tone="warn">
      <p>
        The latest build failed, so its commit is not deployed.{" "}
        <a href={link("projects", project, "apps", application, "builds")}>See its log</a>
      </p>
    </Notice>
  ) : null;
}

const list = (items: preact.ComponentChildren[] = []) => items.length > 0 && items.map((item) => <div key={item}>{item}</div>);

/** The zone never publishes a port by itself, because an image also declares private ones, such as that of a database. */
function UnpublishedPorts({ scope, application, ports }: TabProps & { ports: number[] }) {
  const { name } = application.metadata;
  const publish = (port: number) => () => startDeploy(scope.name, { name, port }).then(() => `Port ${port} is published.`);
  return (
    <Notice>
      <div class="row">
        <p class="grow">The image listens on port {ports.join(", ")}. The application has no address, because no port is published.</p>
        {scope.canEdit &&
          ports.map((port) => (
            <FormButton key={port} label={`Publish port ${port}`} title={`Publish port ${port}?`} submit="Publish" work={publish(port)}>
              <p>The application gets an HTTPS address that anyone on the Internet can open.</p>
            </FormButton>
          ))}
      </div>
    </Notice>
  );
}

export function Overview({ scope, application }: TabProps) {
  const { spec, status } = application;
  const reserved = (resource: "cpu" | "memory") =>
    spec.containers.reduce((total, { resources }) => total + quantity(resources?.requests?.[resource] ?? resources?.limits?.[resource]), 0);
  const isServing = status?.phase === "Serving";
  const trouble = status?.conditions?.find((condition) => condition.status === "False" && condition.message);
  const variables = spec.containers.flatMap(({ env = [] }) => env);
  const source = sourceOf(application.metadata.annotations, spec.containers[0]?.image);
  const unpublished = spec.entrypoints?.length ? [] : (source?.exposedPorts ?? []);
  return (
    <>
      {unpublished.length > 0 && <UnpublishedPorts {...{ scope, application }} ports={unpublished} />}
      <LastDeploy project={scope.name} application={application.metadata.name} hasRecovered={isServing && !status?.release?.failure} />
      {source && <FailedBuild project={scope.name} application={application.metadata.name} />}
      {status?.release?.failure && <ReleaseFailure failure={status.release.failure} isServing={isServing} />}
      {trouble && !["Serving", "Stopped"].includes(status?.phase ?? "") && (
        <Notice tone="warn">
          <p class="lines">{consoleText(trouble.message ?? "")}</p>
        </Notice>
      )}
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
            {
              title: "Name",
              cell: (row) => [<code key="name">{row.name}</code>, row.message && <p class="muted lines">{consoleText(row.message)}</p>],
            },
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
            ["Repository", source && <Copyable text={source.git} label="repository" />],
            [
              "Commit",
              source?.commit && (
                <Copyable text={source.commit} label="commit">
                  {source.commit.slice(0, 7)}
                </Copyable>
              ),
            ],
            ["Addresses", list(status?.urls?.map((url) => <WebLink key={url} url={url} />))],
            ["Mounts", list([...(spec.volumes ?? []), ...(spec.shared ?? [])].map(({ name, path }) => `${name} at ${path}`))],
            [
              "Variables",
              list(
                variables.map(({ name, value = "", secret }) => (
                  <code key={name}>{`${name}=${secret ? "(secret)" : unescaped(value)}`}</code>
                )),
              ),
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
                cell: (row) =>
                  `${shortDigests(consoleText(row.message ?? row.reason))}${(row.count ?? 1) > 1 ? ` (${row.count} times)` : ""}`,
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
