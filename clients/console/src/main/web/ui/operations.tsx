// SPDX-License-Identifier: Apache-2.0
import type { ComponentChildren } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { followSteps } from "../api/deploy";
import type { Fields } from "../core/deploy";
import { Problem } from "../core/problem";
import { pathOf } from "../core/route";
import { DialogButton } from "./actions";
import { notify, ProblemView } from "./feedback";
import { Field, fieldsOf } from "./fields";
import { useAction } from "./hooks";
import { usePlanned } from "./planning";

const SECTIONS = { changes: "What changes", stops: "What stops", stays: "What stays", costs: "What it costs" } as const;

type Section = keyof typeof SECTIONS;
type OperationPlan = Record<Section, string[]> & { digest: string };

function PlanSections({ plan }: { plan: OperationPlan }) {
  const sections = (Object.keys(SECTIONS) as Section[]).filter((section) => plan[section].length > 0);
  return (
    <>
      {sections.map((section) => (
        <section key={section} class={section === "stops" ? "notice warn" : ""}>
          <strong>{SECTIONS[section]}</strong>
          {plan[section].map((sentence) => (
            <p key={sentence}>{sentence}</p>
          ))}
        </section>
      ))}
    </>
  );
}

interface OperationProps {
  project: string;
  /** The name under which the console's server offers the operation. */
  operation: string;
  /** Turns the fields into the operation's input. It may throw a Problem. */
  input: (fields: Fields) => object;
  /** Returns further input that only the run needs, such as a wallet's signature. It is called after the user has confirmed. */
  authorize?: () => Promise<object>;
  submit: string;
  tone?: "primary" | "danger";
  /** The text that the user must type to confirm. */
  typed?: string;
  /** The message after success. */
  confirmation: string;
  /** Called after success, unless the user has gone to another page. */
  done?: () => void;
  children?: ComponentChildren;
}

/** A dialog's form that runs an operation. Its button works only while the server's plan for exactly this input is shown. */
export function OperationForm(props: OperationProps & { close: () => void }) {
  const { typed, close } = props;
  const path = pathOf("projects", props.project, "operations", props.operation);
  const form = useRef<HTMLFormElement>(null);
  const [fields, setFields] = useState<Fields>();
  const [attempt, setAttempt] = useState(0);
  const [step, setStep] = useState("");
  // The operation changes what the page shows, which must not change the input.
  const input = useRef(props.input).current;
  const plan = usePlanned<{ input: object }, OperationPlan>(`${path}/plan`, () => fields && { input: input(fields) }, attempt);
  const { busy, problem, run } = useAction();
  const read = () => {
    const isInvalid = form.current?.querySelector("fieldset :invalid");
    setFields(form.current && !isInvalid ? fieldsOf(form.current) : undefined);
  };
  useEffect(read, []);

  async function perform(digest: string) {
    if (typed && fields?.confirmation?.trim() !== typed) throw new Problem(`Nothing was changed, because the name is not '${typed}'.`);
    const request = { input: { ...plan.request?.input, ...(await props.authorize?.()) }, digest };
    if (!(await followSteps(`${path}/run`, request, setStep))) {
      throw new Problem("The connection ended before the operation did.", { next: ["check whether it took effect before you repeat it"] });
    }
    notify(props.confirmation);
  }

  async function onSubmit(event: SubmitEvent) {
    event.preventDefault();
    const digest = plan.data?.digest;
    if (!digest || busy) return;
    const page = location.href;
    if (!(await run(() => perform(digest)))) return setAttempt(attempt + 1);
    // A deletion removes the dialog together with its object.
    if (form.current) close();
    if (location.href === page) props.done?.();
  }

  return (
    <form ref={form} class="stack" onInput={read} onSubmit={onSubmit}>
      <fieldset class="stack" disabled={busy}>
        {props.children}
      </fieldset>
      <div class="stack" aria-live="polite">
        {plan.data && <PlanSections plan={plan.data} />}
        {fields && !plan.data && !plan.problem && <p class="muted">Checking…</p>}
        {busy && <p class="muted">{step}</p>}
      </div>
      {typed && !plan.problem && <Field label={`Type ${typed} to confirm`} name="confirmation" required />}
      <ProblemView problem={plan.problem ?? problem} />
      <div class="row end">
        <button type="button" onClick={close}>
          {busy ? "Close" : "Cancel"}
        </button>
        <button type="submit" class={props.tone ?? "primary"} aria-disabled={!plan.data || busy}>
          {props.submit}
        </button>
      </div>
    </form>
  );
}

/** A button that opens an operation's form in a dialog. */
export const OperationButton = ({ label, title, ...form }: OperationProps & { label: string; title: string }) => (
  <DialogButton label={label} title={title} tone={form.tone === "danger" ? "danger" : ""}>
    {(close) => <OperationForm {...form} close={close} />}
  </DialogButton>
);
