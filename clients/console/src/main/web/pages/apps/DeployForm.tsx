// SPDX-License-Identifier: Apache-2.0
import { useEffect, useRef, useState } from "preact/hooks";
import { rollOut } from "../../api/deploy";
import type { Application } from "../../api/resources";
import { type DeployRequest, deployRequest, type Fields, type Source } from "../../core/deploy";
import { link } from "../../core/route";
import { go } from "../../shell/location";
import type { Scope } from "../../shell/scope";
import { notify, ProblemView } from "../../ui/feedback";
import { fieldsOf } from "../../ui/fields";
import { useAction } from "../../ui/hooks";
import { Card } from "../../ui/layout";
import { ComposeFields, SettingsFields, SourceFields } from "./DeployFields";
import { PlanView, usePlan } from "./PlanView";

const MAX_PROGRESS_LINES = 500;
const SOURCES: [Source, string][] = [
  ["image", "Container image"],
  ["git", "Git repository"],
  ["compose", "Compose file"],
];

/** Deploys new applications, or changes one. The button works only while the price of exactly this input is shown. */
export function DeployForm({ scope, application }: { scope: Scope; application?: Application }) {
  const existing = application?.metadata.name;
  const form = useRef<HTMLFormElement>(null);
  const [source, setSource] = useState<Source>("image");
  const [fields, setFields] = useState<Fields>({});
  const [progress, setProgress] = useState<string[]>([]);
  const [attempted, setAttempted] = useState<string>();
  const [leaving] = useState(() => new AbortController());
  const { busy, problem, run } = useAction();
  const plan = usePlan(scope.name, () => deployRequest(source, fields, existing, attempted));
  const read = () => void (form.current && setFields(fieldsOf(form.current)));
  useEffect(read, [source]);
  useEffect(() => () => leaving.abort(), []);

  async function deploy(request: DeployRequest) {
    setProgress(["Starting…"]);
    const report = (line: string) => setProgress((lines) => [...lines.slice(-MAX_PROGRESS_LINES), line]);
    const { applications } = await rollOut(scope.name, "deploy", request, report, leaving.signal).catch((thrown) => {
      setAttempted(request.name);
      throw thrown;
    });
    const names = applications.map(({ name }) => name);
    notify(`Deployed ${names.join(", ") || "the file"}.`);
    go(link("projects", scope.name, "apps", ...(names.length === 1 ? names : [])));
  }

  function onSubmit(event: SubmitEvent) {
    event.preventDefault();
    const { data, request } = plan;
    if (data && request && !busy) void run(() => deploy(request));
  }

  return (
    <form ref={form} class="split" onInput={read} onSubmit={onSubmit}>
      <fieldset class="stack" disabled={busy}>
        <Card title="Source">
          <fieldset class="choices" aria-label="Kind of source">
            {SOURCES.filter(([kind]) => !existing || kind !== "compose").map(([kind, label]) => (
              <label key={kind}>
                <input type="radio" name="source" checked={kind === source} onInput={() => setSource(kind)} /> {label}
              </label>
            ))}
          </fieldset>
          {source === "compose" ? <ComposeFields changed={read} /> : <SourceFields key={source} {...{ source, fields, application }} />}
        </Card>
        {source !== "compose" && <SettingsFields application={application} />}
      </fieldset>
      <div class="stack sticky">
        <Card title="Review">
          <PlanView plan={plan} billing={scope.zone.billing} />
          <button type="submit" class="primary" aria-disabled={!plan.data || busy}>
            {busy ? "Deploying…" : "Deploy"}
          </button>
        </Card>
        <ProblemView problem={problem} />
        {progress.length > 0 && (
          <Card title="Progress">
            {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard scrolls it */}
            <div class="progress" role="log" aria-label="Progress lines" tabIndex={0}>
              <pre class="plain">{progress.join("\n")}</pre>
            </div>
          </Card>
        )}
      </div>
    </form>
  );
}
