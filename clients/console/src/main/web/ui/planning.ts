// SPDX-License-Identifier: Apache-2.0
import { useEffect, useState } from "preact/hooks";
import { request as send } from "../api/http";
import { recovered } from "../api/state";
import { asProblem } from "../core/problem";
import { type Remote, useStore } from "./hooks";

const TYPING_PAUSE_MILLIS = 500;

export type Planned<Request, Plan> = Remote<Plan> & { request?: Request };

/**
 * Has the server plan a request whenever the user pauses, and again when `attempt` changes. A plan for older input is never returned.
 * `build` may throw a Problem.
 */
export function usePlanned<Request extends object, Plan>(
  path: string,
  build: () => Request | undefined,
  attempt = 0,
): Planned<Request, Plan> {
  let input: Planned<Request, Plan>;
  try {
    input = { request: build() };
  } catch (thrown) {
    input = { problem: asProblem(thrown) };
  }
  const key = JSON.stringify([input.request ?? input.problem?.message, attempt]);
  const [result, setResult] = useState<Planned<Request, Plan> & { key?: string }>({});
  useEffect(() => {
    const controller = new AbortController();
    const settle = (outcome: Planned<Request, Plan>) => controller.signal.aborted || setResult({ ...outcome, key });
    const timer = setTimeout(() => {
      if (!input.request) return void settle(input);
      send<Plan>("POST", path, input.request, controller.signal).then(
        (data) => settle({ data }),
        (thrown) => settle({ problem: asProblem(thrown) }),
      );
    }, TYPING_PAUSE_MILLIS);
    return () => {
      clearTimeout(timer);
      controller.abort();
    };
  }, [key, useStore(recovered)]);
  return { ...(result.key === key ? result : {}), request: input.request };
}
