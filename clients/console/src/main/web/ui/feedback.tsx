// SPDX-License-Identifier: Apache-2.0
import type { ComponentChildren } from "preact";
import type { Problem } from "../core/problem";
import { type Remote, toast, useStore } from "./hooks";
import { Icon, type IconName } from "./Icon";

const TOAST_MILLIS = 6000;

export function ProblemView({ problem }: { problem?: Problem }) {
  if (!problem) return null;
  return (
    <div class="notice bad" role="alert">
      <strong>{problem.message}</strong>
      {problem.evidence.length > 0 && <pre>{problem.evidence.join("\n")}</pre>}
      {problem.next.map((step) => (
        <p key={step}>Try: {step}</p>
      ))}
      {problem.code && <small>{problem.code}</small>}
    </div>
  );
}

export const Notice = ({ tone = "", children }: { tone?: "" | "good" | "warn" | "bad"; children: ComponentChildren }) => (
  <div class={`notice ${tone}`}>{children}</div>
);

export const Empty = (props: { icon: IconName; title: string; children: ComponentChildren; action?: ComponentChildren }) => (
  <div class="empty">
    <Icon name={props.icon} />
    <strong>{props.title}</strong>
    <p>{props.children}</p>
    {props.action}
  </div>
);

export const Loading = () => (
  <div class="loading" role="status">
    <span class="hidden">Loading</span>
  </div>
);

/** Shows data once it has arrived, and a failure above the last data. */
export function Loaded<T>({ from, children }: { from: Remote<T>; children: (data: T) => ComponentChildren }) {
  const problem = from.problem?.transient ? undefined : from.problem;
  return (
    <>
      <ProblemView problem={problem} />
      {from.data === undefined ? !problem && <Loading /> : children(from.data)}
    </>
  );
}

/** Confirms an action for a few seconds. */
export function notify(text: string): void {
  const shown = { text };
  toast.set(shown);
  setTimeout(() => toast.value === shown && toast.set(undefined), TOAST_MILLIS);
}

/** Shows a failure until the user dismisses it. */
export const report = (problem: Problem) => toast.set(problem);

export function Toast() {
  const shown = useStore(toast);
  return (
    <div class="toast" role="status">
      {shown && ("text" in shown ? <Notice tone="good">{shown.text}</Notice> : <ProblemView problem={shown} />)}
      {shown && (
        <button type="button" class="quiet" aria-label="Dismiss" onClick={() => toast.set(undefined)}>
          <Icon name="close" />
        </button>
      )}
    </div>
  );
}
