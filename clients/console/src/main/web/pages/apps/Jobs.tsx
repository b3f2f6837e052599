// SPDX-License-Identifier: Apache-2.0

import { useEffect, useState } from "preact/hooks";
import { request } from "../../api/http";
import { change, kubePath } from "../../api/kube";
import { followLog } from "../../api/logs";
import type { Application, ApplicationSpec, Resource } from "../../api/resources";
import { unescaped } from "../../core/changes";
import { commandLine, commandWords } from "../../core/commands";
import type { Fields } from "../../core/deploy";
import type { LogLine } from "../../core/logs";
import { type Problem, unusedName } from "../../core/problem";
import { ActionButton, DialogButton } from "../../ui/actions";
import { Loaded, ProblemView } from "../../ui/feedback";
import { Field, NameField, TextField } from "../../ui/fields";
import { useWatch } from "../../ui/hooks";
import { Card } from "../../ui/layout";
import { Table } from "../../ui/Table";
import { Phase, Time } from "../../ui/values";
import { ChangeButton } from "./ReviewedForm";
import type { TabProps } from "./tab";

const OUTPUT_LINES = 1000;
const RUN_ROWS = 15;
/** Names the job of a run that a user has started. */
const JOB = "statemesh.net/job";

type Job = NonNullable<ApplicationSpec["schedules"]>[number];
type Run = Resource<{ application?: string; cause?: string }, { phase: string; message: string; pod: string; exitCode: number }>;

function JobButton({ job, ...props }: TabProps & { job?: Job }) {
  const line = commandLine(job?.run.command);
  const settings = ({ name, cron, timeZone, command, timeout }: Fields) => ({
    schedule: {
      name: job?.name ?? unusedName("job", name, props.application.spec.schedules),
      cron,
      timeZone,
      command: command === line ? job?.run.command.map((word) => unescaped(word)) : commandWords(command),
      timeoutSeconds: Number(timeout),
    },
  });
  return (
    <ChangeButton {...props} label={job ? "Edit" : "Add job"} title={job ? `Edit ${job.name}` : "Add a scheduled job"} settings={settings}>
      {!job && <NameField maxLength={32} />}
      <TextField label="Command" name="command" rows={2} required defaultValue={line} />
      <Field
        label="Schedule"
        name="cron"
        required
        defaultValue={job?.cron}
        hint="A cron expression such as 30 3 * * 1-5, or @hourly, @daily or @every 90m."
      />
      <div class="columns compact">
        <Field label="Time zone" name="timeZone" required defaultValue={job?.timeZone ?? "UTC"} hint="Such as Europe/Berlin" />
        <Field label="Timeout in seconds" name="timeout" type="number" required min={1} defaultValue={job?.run.timeoutSeconds ?? 3600} />
      </div>
    </ChangeButton>
  );
}

async function runNow({ metadata: { name, namespace, uid } }: Application, job: Job) {
  const apiVersion = "statemesh.net/v1alpha1";
  const metadata = {
    generateName: `${name}-run-`,
    annotations: { [JOB]: job.name },
    ownerReferences: [{ apiVersion, kind: "Application", name, uid }],
  };
  await request("POST", kubePath(namespace, "runs"), { apiVersion, kind: "Run", metadata, spec: { application: name, ...job.run } });
  return `${job.name} is starting.`;
}

function Output({ project, pod }: { project: string; pod: string }) {
  const [lines, setLines] = useState<LogLine[]>([]);
  const [problem, failed] = useState<Problem>();
  const received = (added: LogLine[]) => setLines((known) => [...known, ...added].slice(-OUTPUT_LINES));
  useEffect(
    () => followLog(project, { pod, container: "", label: "" }, OUTPUT_LINES, { hasRestarted: () => false, received, failed }),
    [pod],
  );
  return (
    <>
      <ProblemView problem={problem} />
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard scrolls it */}
      <div class="progress" role="log" aria-label="Output" tabIndex={0}>
        <pre class="plain">{lines.map(({ text }) => text).join("\n") || "No output."}</pre>
      </div>
    </>
  );
}

function causeOf({ metadata, spec }: Run) {
  if (spec.cause) return spec.cause === "release" ? "Release command" : spec.cause.replace("schedule/", "");
  return `${metadata.annotations?.[JOB] ?? "Command"} (manual)`;
}

function Runs({ scope, application }: TabProps) {
  const runs = useWatch<Run>(kubePath(scope.name, "runs"));
  function actions(run: Run) {
    const { pod, phase = "Pending" } = run.status ?? {};
    return (
      <>
        {pod && phase !== "Pending" && (
          <DialogButton label="Output" title={`Output of ${causeOf(run)}`}>
            {(close) => (
              <div class="stack">
                <Output project={scope.name} pod={pod} />
                <button type="button" onClick={close}>
                  Close
                </button>
              </div>
            )}
          </DialogButton>
        )}
        {scope.canEdit && ["Pending", "Running"].includes(phase) && (
          <ActionButton work={() => change("runs", run, { cancelled: true })}>Cancel run</ActionButton>
        )}
      </>
    );
  }
  return (
    <Card title="Runs" about="The last ten runs of each job are kept for a week.">
      <Loaded from={runs}>
        {(items) => (
          <Table
            label="runs"
            pageRows={RUN_ROWS}
            id={(row) => row.metadata.uid}
            rows={items
              .filter(({ spec }) => spec.application === application.metadata.name)
              .sort((a, b) => b.metadata.creationTimestamp.localeCompare(a.metadata.creationTimestamp))}
            columns={[
              { title: "Job", cell: causeOf },
              { title: "Status", cell: (row) => <Phase of={row} /> },
              { title: "Created", kind: "wide", cell: (row) => <Time value={row.metadata.creationTimestamp} /> },
              { title: "Actions", kind: "actions", cell: actions },
            ]}
            empty={<p class="muted">Nothing has run yet.</p>}
          />
        )}
      </Loaded>
    </Card>
  );
}

export function Jobs(props: TabProps) {
  const actions = (job: Job) => (
    <>
      {props.scope.canEdit && <ActionButton work={() => runNow(props.application, job)}>Run now</ActionButton>}
      <JobButton {...props} job={job} />
      <ChangeButton {...props} label="Remove" title={`Remove ${job.name}?`} settings={() => ({ unschedule: [job.name] })} />
    </>
  );
  return (
    <>
      <Card
        title="Scheduled jobs"
        about="A job runs a command with the application's image and variables, and is charged while it runs."
        actions={<JobButton {...props} />}
      >
        <Table
          label="jobs"
          rows={props.application.spec.schedules ?? []}
          id={(row) => row.name}
          columns={[
            { title: "Name", cell: (row) => row.name },
            {
              title: "Schedule",
              cell: (row) => (
                <>
                  <code>{row.cron}</code> {row.timeZone}
                </>
              ),
            },
            { title: "Command", kind: "wide", cell: (row) => <code>{commandLine(row.run.command)}</code> },
            { title: "Actions", kind: "actions", cell: actions },
          ]}
          empty={<p class="muted">No job is scheduled.</p>}
        />
      </Card>
      <Runs {...props} />
    </>
  );
}
