// SPDX-License-Identifier: Apache-2.0
import { useEffect, useRef, useState } from "preact/hooks";
import { change, kubePath, withLabel } from "../../api/kube";
import { type Build, type GitSource, isActive, newestFirst, startBuild } from "../../api/sources";
import { consoleText } from "../../core/advice";
import { count, duration } from "../../core/format";
import { problemFrom } from "../../core/problem";
import { link } from "../../core/route";
import type { Scope } from "../../shell/scope";
import { ActionButton } from "../../ui/actions";
import { Empty, Loaded, Notice, ProblemView } from "../../ui/feedback";
import { useWatch } from "../../ui/hooks";
import { Card, Page } from "../../ui/layout";
import { NotFound } from "../../ui/NotFound";
import { Table } from "../../ui/Table";
import { Status, Time } from "../../ui/values";
import { ProgressLines } from "../apps/DeployLog";
import type { TabProps } from "../apps/tab";
import { FundsNotice } from "../money/FundsNotice";
import { useSource } from "./GitFields";
import { SourceCard } from "./SourceCard";

const commitOf = ({ spec, status }: Build) => (status?.commit || spec.commit)?.slice(0, 7);

function timeTaken({ status }: Build): string {
  const millis = Date.parse(status?.completionTime ?? "") - Date.parse(status?.startTime ?? "");
  return millis >= 0 ? duration(Math.round(millis / 1000)) : "";
}

function BuildLog({ scope, build }: { scope: Scope; build: Build }) {
  const { phase, reason, message, details, advice, log = [], droppedLines } = build.status ?? {};
  const canCancel = scope.canEdit && isActive(build) && phase !== "Deploying" && !build.spec.cancelled;
  return (
    <Card
      title={`Log of ${commitOf(build) || "the build"}`}
      about={isActive(build) ? "The build continues if you close this tab." : undefined}
      actions={canCancel && <ActionButton work={() => change("builds", build, { cancelled: true })}>Cancel build</ActionButton>}
    >
      {phase === "Failed" ? (
        <ProblemView problem={problemFrom({ code: reason, message, evidence: details, next: advice }, 500)} />
      ) : (
        message && <Notice>{message}</Notice>
      )}
      {droppedLines ? <p class="muted">The log omits its first {count(droppedLines, "line")}.</p> : null}
      {log.length > 0 ? (
        <ProgressLines lines={log.map((line) => (line.startsWith("  | ") ? line : consoleText(line)))} />
      ) : (
        <p class="muted">There is no output.</p>
      )}
    </Card>
  );
}

function SourceBuilds({ scope, source }: { scope: Scope; source: GitSource }) {
  const builds = useWatch<Build>(withLabel(kubePath(scope.name, "builds"), "source", source.metadata.name));
  const [chosen, choose] = useState<string>();
  const rows = newestFirst(builds.data ?? []);
  const shown = rows.find(({ metadata }) => metadata.name === chosen) ?? rows.filter(isActive).pop() ?? rows[0];
  const log = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (chosen) log.current?.scrollIntoView({ block: "nearest" });
  }, [chosen]);
  const redeploy = (
    <ActionButton tone="primary" work={() => startBuild(source).then(() => choose(undefined))}>
      Redeploy
    </ActionButton>
  );
  return (
    <>
      <SourceCard scope={scope} source={source} />
      <Card
        title="Build history"
        about="A build deploys the newest commit. If it fails, the running release stays."
        actions={scope.canEdit && redeploy}
      >
        <Loaded from={builds}>
          {() => (
            <Table
              label="builds"
              rows={rows}
              id={(row) => row.metadata.name}
              pageRows={6}
              empty={<p class="muted">No builds yet.</p>}
              columns={[
                {
                  title: "Commit",
                  cell: (row) => (
                    <>
                      {commitOf(row) ? <code>{commitOf(row)}</code> : "Newest"}
                      <p class="muted">{row.status?.commitMessage}</p>
                    </>
                  ),
                },
                { title: "Status", cell: (row) => <Status value={row.status?.phase} /> },
                {
                  title: "Started by",
                  kind: "wide words",
                  cell: ({ spec }) => ((spec.trigger ?? "Manual") === "Manual" ? "A member" : "A push"),
                },
                { title: "Duration", kind: "wide number", cell: timeTaken },
                { title: "Created", kind: "wide number", cell: (row) => <Time value={row.metadata.creationTimestamp} /> },
                {
                  title: "Actions",
                  kind: "actions",
                  cell: (row) => (
                    <button type="button" aria-pressed={row === shown} onClick={() => choose(row.metadata.name)}>
                      Log
                    </button>
                  ),
                },
              ]}
            />
          )}
        </Loaded>
      </Card>
      <div ref={log}>{shown && <BuildLog scope={scope} build={shown} />}</div>
    </>
  );
}

export const Builds = ({ scope, application }: TabProps) => (
  <Loaded from={useSource(scope.name, application.metadata.name)}>
    {([source]) =>
      source ? (
        <SourceBuilds scope={scope} source={source} />
      ) : (
        <Empty icon="apps" title="No repository is connected">
          To deploy on every push, choose Git repository under Settings.
        </Empty>
      )
    }
  </Loaded>
);

/** An application from a repository exists only after its first successful build. Until then, this is its page. */
export const FirstBuildPage = ({ scope, name, parent }: { scope: Scope; name: string; parent: [string, string] }) => (
  <Loaded from={useSource(scope.name, name)}>
    {([source]) =>
      source ? (
        <Page title={name} parent={parent} about="The application starts after its first successful build.">
          <FundsNotice scope={scope} />
          <SourceBuilds scope={scope} source={source} />
        </Page>
      ) : (
        <NotFound what="application" back={parent} />
      )
    }
  </Loaded>
);

/** Links to the repositories that have no application yet. */
export function FirstBuilds({ project, deployed }: { project: string; deployed: string[] }) {
  const waiting = useWatch<GitSource>(kubePath(project, "sources")).data?.filter(({ metadata }) => !deployed.includes(metadata.name));
  return waiting?.length ? (
    <Card title="Not deployed yet" about="These applications start after their first successful build.">
      <Table
        label="repositories"
        rows={waiting}
        id={(row) => row.metadata.name}
        columns={[
          {
            title: "Name",
            kind: "words",
            cell: ({ metadata: { name } }) => <a href={link("projects", project, "apps", name, "builds")}>{name}</a>,
          },
          { title: "Repository", cell: ({ spec }) => spec.repository },
        ]}
      />
    </Card>
  ) : null;
}
