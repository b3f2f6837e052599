// SPDX-License-Identifier: Apache-2.0
import { useEffect, useRef, useState } from "preact/hooks";
import { deploys, startDeploy } from "../../api/deploys";
import type { Application } from "../../api/resources";
import { type DeployRequest, deployRequest, type Fields, LOSSES, type Source } from "../../core/deploy";
import { asProblem } from "../../core/problem";
import { link } from "../../core/route";
import { go } from "../../shell/location";
import type { Scope } from "../../shell/scope";
import { notify, report } from "../../ui/feedback";
import { Checkbox, fieldsOf } from "../../ui/fields";
import { useAction, useStore } from "../../ui/hooks";
import { Card } from "../../ui/layout";
import { useSource } from "../git/GitFields";
import { ComposeFields, SettingsFields, SourceFields } from "./DeployFields";
import { DeployLog } from "./DeployLog";
import { PlanView, usePlan } from "./PlanView";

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
  const [started, setStarted] = useState<DeployRequest>();
  const own = useStore(deploys).find(({ request }) => request === started);
  const [attempted, setAttempted] = useState<string>();
  const { busy, run } = useAction();
  const plan = usePlan(scope.name, () => deployRequest(source, fields, existing, attempted));
  const read = () => void (form.current && setFields(fieldsOf(form.current)));
  const connected = useSource(scope.name, existing).data?.[0];
  useEffect(read, [source, connected?.metadata.uid]);

  async function deploy(request: DeployRequest) {
    setStarted(request);
    scrollTo(0, 0);
    const isOpen = () => form.current !== null;
    try {
      const names = (await startDeploy(scope.name, request)).applications.map(({ name }) => name);
      notify(`Deployed ${names.join(", ") || "the file"}.`);
      if (isOpen()) go(link("projects", scope.name, "apps", ...(names.length === 1 ? names : [])));
    } catch (thrown) {
      setAttempted(request.name);
      if (!isOpen() && deploys.value.some((each) => each.request === request)) report(asProblem(thrown));
    }
  }

  function onSubmit(event: SubmitEvent) {
    event.preventDefault();
    const { data, request } = plan;
    if (data && request && !busy) void run(() => deploy(request));
  }

  return (
    <>
      {own && <DeployLog deploy={own} title="Progress" />}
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
            {source === "compose" ? (
              <ComposeFields changed={read} />
            ) : (
              <SourceFields key={source} {...{ source, fields, application, connected }} />
            )}
          </Card>
          {source !== "compose" && <SettingsFields project={scope.name} application={application} />}
        </fieldset>
        <div class="stack sticky">
          <Card title="Review">
            <PlanView plan={plan} billing={scope.zone.billing} />
            {LOSSES.filter(({ name, code }) => fields[name] || plan.problem?.code === code).map(({ name, label }) => (
              <Checkbox key={name} name={name} label={label} />
            ))}
            <button type="submit" class="primary" aria-disabled={!plan.data || busy}>
              {busy ? "Deploying…" : "Deploy"}
            </button>
          </Card>
        </div>
      </form>
    </>
  );
}
