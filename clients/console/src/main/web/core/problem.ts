// SPDX-License-Identifier: Apache-2.0
import { consoleEvidence, consoleSteps, consoleText } from "./advice";

/** A failure as the console shows it: one sentence, the evidence, and what to do next. */
export class Problem extends Error {
  status = 0;
  code = "";
  evidence: string[] = [];
  next: string[] = [];
  /** The banner or the sign-in dialog already explains this failure, and requests are repeated by themselves. */
  transient = false;

  constructor(message: string, details: Partial<Pick<Problem, "status" | "code" | "evidence" | "next" | "transient">> = {}) {
    super(message);
    Object.assign(this, details);
  }
}

/** The denial by one of the zone's admission policies, with a code, a sentence and a next step. */
const DENIED = / denied request: (SM-[A-Z]+-\d{3}): (.*\.) T(o .*)\.$/;

const lines = (value: unknown) => (Array.isArray(value) ? value.map(String) : []);

/** Reads an error of the console's server, of the billing API or of Kubernetes. */
export function problemFrom(body: unknown, status: number): Problem {
  const { code, message, evidence, next } = (body ?? {}) as Record<string, unknown>;
  const denied = DENIED.exec(String(message));
  if (denied) return problemFrom({ code: denied[1], message: denied[2], next: [`t${denied[3]}`] }, status);
  const sentence = typeof message === "string" && message ? message : `The server responded with status ${status}.`;
  // The server counts fields, and not the inputs of the form.
  return new Problem(consoleText(sentence).replace(/(cannot be accepted): \d+ mistakes?\.$/, "$1."), {
    status,
    code: typeof code === "string" ? code : "",
    evidence: consoleEvidence(lines(evidence)),
    next: consoleSteps(lines(next)),
    transient: status === 401,
  });
}

/** Wallets throw plain objects, so this accepts anything. */
export const asProblem = (thrown: unknown) =>
  thrown instanceof Problem ? thrown : new Problem(String((thrown as Error | undefined)?.message ?? thrown));

/** Returns the name of something that the user adds. Throws if it would replace another one. */
export function unusedName(noun: string, name: string | undefined, existing: { name: string }[] = []): string {
  if (existing.some((each) => each.name === name)) {
    throw new Problem(`The ${noun} ${name} already exists.`, { next: ["choose another name, or edit the existing one"] });
  }
  return name ?? "";
}
