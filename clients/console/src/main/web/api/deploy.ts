// SPDX-License-Identifier: Apache-2.0
import { parseWithAmounts } from "../core/money";
import { Problem, problemFrom } from "../core/problem";
import { pathOf } from "../core/route";
import { readLines, send } from "./http";
import type { Plan } from "./types";

type Step<R> =
  | { type: "progress" | "done" | "build"; text: string }
  | { type: "alive" }
  | { type: "result"; result: R }
  | { type: "error"; error: unknown };

/** Posts a request whose response is a stream of steps. There is no result if the connection ends early. */
export async function followSteps<R>(
  path: string,
  body: object,
  progress: (line: string) => void,
  signal?: AbortSignal,
): Promise<R | undefined> {
  let result: R | undefined;
  const response = await send("POST", path, body, signal);
  await readLines(response, (lines) => {
    for (const step of lines.filter(Boolean).map((line) => parseWithAmounts(line) as Step<R>)) {
      if (step.type === "error") throw problemFrom(step.error, 500);
      if (step.type === "result") result = step.result;
      if ("text" in step) progress(step.text);
    }
  }).catch((thrown) => {
    if (!(thrown instanceof Problem && thrown.transient)) throw thrown;
  });
  return result;
}

/** Runs a deploy until its release serves, and reports each line of its progress. */
export async function rollOut(project: string, body: object, progress: (line: string) => void, signal?: AbortSignal): Promise<Plan> {
  const result = await followSteps<Plan>(pathOf("projects", project, "deploy"), body, progress, signal);
  if (result) return result;
  throw new Problem("The connection ended before the rollout did.", {
    next: ["open the application to see its state; a rollout or a build from Git continues once it has started"],
  });
}
