// SPDX-License-Identifier: Apache-2.0
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import type { Resource } from "../api/resources";
import { isWebUrl, relativeTime, short, words } from "../core/format";
import { cents, dollars } from "../core/money";
import { asProblem } from "../core/problem";
import { Store } from "../core/store";
import { report } from "./feedback";
import { useStore } from "./hooks";
import { Icon } from "./Icon";

const TONES = {
  good: "Serving Ready Running Healthy Funded Elected Bound Live Complete Succeeded Passed",
  busy: "Building Restoring Deploying Pending Starting Stopping RollingOut Certifying Importing Restoring Filling Deleting Terminating New FundsArrived",
  warn: "Warning Degraded NotReady Waiting FundsLow PausePending Outranked NoFunds Cordoned TooFewProofs BalanceTooLow RolledBack",
  bad: "Failed CrashLooping Unavailable Suspended OutOfFunds SpendLimitReached WalletLimitReached NoWalletLimit Jailed Offline Refused Revoked Reverted Failing",
};

/** A state as a coloured word. An object that the zone has not looked at yet is pending. */
export function Status({ value = "Pending" }: { value?: string }) {
  const tone = Object.entries(TONES).find(([, states]) => states.split(" ").includes(value))?.[0] ?? "";
  return <span class={`status ${tone}`}>{words(value)}</span>;
}

/** The phase of a resource, with its explanation unless all is well. */
export function Phase({ of: { metadata, status } }: { of: Resource<unknown, { phase: string; message: string }> }) {
  return (
    <>
      <Status value={metadata.deletionTimestamp ? "Deleting" : status?.phase} />
      {status?.message && !["Ready", "Running"].includes(status.phase ?? "") && <p class="muted">{status.message}</p>}
    </>
  );
}

const now = new Store(Date.now());
setInterval(() => now.set(Date.now()), 1000);

export function Time({ value }: { value?: string | number }) {
  const nowMillis = useStore(now);
  const date = new Date(value ?? Number.NaN);
  if (Number.isNaN(date.getTime())) return null;
  return (
    <time dateTime={date.toISOString()} title={date.toString()}>
      {relativeTime(date.getTime(), nowMillis)}
    </time>
  );
}

export const WebLink = ({ url }: { url: string }) =>
  isWebUrl(url) ? (
    <a href={url} target="_blank" rel="noopener noreferrer">
      {url.replace(/^https:\/\//, "").replace(/\/$/, "")}
    </a>
  ) : (
    <code>{url}</code>
  );

/** Text with a button that copies all of it. */
export function Copyable({ text, label, children }: { text: string; label: string; children?: ComponentChildren }) {
  const [copied, setCopied] = useState(false);
  const copy = () =>
    navigator.clipboard.writeText(text).then(
      () => setCopied(true),
      (thrown) => report(asProblem(thrown)),
    );
  return (
    <span class="copyable">
      <code>{children ?? text}</code>
      <button
        type="button"
        class="quiet"
        aria-label={`${copied ? "Copied" : "Copy"} the ${label}`}
        onClick={copy}
        onBlur={() => setCopied(false)}
      >
        <Icon name={copied ? "check" : "copy"} />
      </button>
    </span>
  );
}

/** A user name, an address or a hash. */
export const Name = ({ value = "" }: { value?: string }) => (short(value) === value ? value : <code title={value}>{short(value)}</code>);

/** Whether the user has asked for all digits of amounts. */
export const exactAmounts = new Store(false);

/** An amount in cents. Its tooltip has all digits. */
export const Money = ({ micros }: { micros: bigint }) => (
  <span title={dollars(micros)}>{useStore(exactAmounts) ? dollars(micros) : cents(micros)}</span>
);

export const Meter = ({ label, used, total }: { label: string; used: number; total: number }) => (
  <progress aria-label={label} value={used} max={total || 1} />
);
