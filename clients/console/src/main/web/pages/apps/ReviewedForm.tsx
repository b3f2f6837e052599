// SPDX-License-Identifier: Apache-2.0
import type { ComponentChildren } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { startDeploy } from "../../api/deploys";
import type { DeployRequest, Fields } from "../../core/deploy";
import type { Scope } from "../../shell/scope";
import { DialogButton } from "../../ui/actions";
import { Notice, notify, ProblemView } from "../../ui/feedback";
import { fieldsOf } from "../../ui/fields";
import { useAction } from "../../ui/hooks";
import { PlanView, usePlan } from "./PlanView";
import type { TabProps } from "./tab";

interface Props {
  scope: Scope;
  submit: string;
  /** It is called only with fields that the browser accepts, and may throw a Problem. */
  build: (fields: Fields) => DeployRequest;
  done: (request: DeployRequest) => void;
  close: () => void;
  children?: ComponentChildren;
}

/** A dialog's form that deploys. Its button works only while the changes and the price of exactly this input are shown. */
export function ReviewedForm({ scope, submit, build, done, close, children }: Props) {
  const form = useRef<HTMLFormElement>(null);
  const [fields, setFields] = useState<Fields>();
  // The deploy changes the application, which must not change the request.
  const asOpened = useRef(build).current;
  const plan = usePlan(scope.name, () => fields && asOpened(fields));
  const { busy, problem, run } = useAction();
  const read = () => setFields(form.current?.checkValidity() ? fieldsOf(form.current) : undefined);
  useEffect(read, []);

  async function deploy(wanted: DeployRequest) {
    await startDeploy(scope.name, wanted);
    notify(`Deployed ${wanted.name}.`);
    if (form.current) done(wanted);
  }

  function onSubmit(event: SubmitEvent) {
    event.preventDefault();
    const wanted = plan.request;
    if (plan.data && wanted && !busy) void run(() => deploy(wanted));
  }

  return (
    <form ref={form} class="stack" onInput={read} onSubmit={onSubmit}>
      <fieldset class="stack" disabled={busy}>
        {children}
      </fieldset>
      {fields && <PlanView plan={plan} billing={scope.zone.billing} />}
      <ProblemView problem={problem} />
      <div class="row end">
        <button type="button" onClick={close}>
          {busy ? "Close" : "Cancel"}
        </button>
        <button type="submit" class="primary" aria-disabled={!plan.data || busy}>
          {busy ? "Deploying…" : submit}
        </button>
      </div>
    </form>
  );
}

type ChangeProps = TabProps & { label: string; title: string; settings: (fields: Fields) => object; children?: ComponentChildren };

/** A button that changes some settings of an application. Viewers do not see it. */
export function ChangeButton({ scope, application, label, title, settings, children }: ChangeProps) {
  if (!scope.canEdit) return null;
  const build = (fields: Fields) => ({ ...settings(fields), name: application.metadata.name });
  return (
    <DialogButton label={label} title={title}>
      {(close) => (
        <ReviewedForm scope={scope} submit="Save and deploy" build={build} done={close} close={close}>
          {children}
          {application.spec.stopped && <Notice tone="warn">This also starts the stopped application.</Notice>}
        </ReviewedForm>
      )}
    </DialogButton>
  );
}
