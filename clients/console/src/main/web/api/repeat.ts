// SPDX-License-Identifier: Apache-2.0
import { asProblem, type Problem } from "../core/problem";
import type { Store } from "../core/store";
import { recovered } from "./state";

const MAX_RETRY_MILLIS = 5000;

interface Options {
  /** The pause after an attempt that has ended without a failure. */
  pauseMillis: number;
  failed: (problem: Problem) => void;
  /** A further store whose changes start the next attempt at once. */
  restartOn?: Store<unknown>;
}

/** Runs `attempt` again and again until the returned function is called. It backs off after failures, and restarts when the zone is back. */
export function repeat(attempt: (signal: AbortSignal) => Promise<void>, { pauseMillis, failed, restartOn }: Options): () => void {
  let controller = new AbortController();
  let timer: ReturnType<typeof setTimeout> | undefined;
  let failures = 0;

  function cancel() {
    controller.abort();
    clearTimeout(timer);
  }

  async function run() {
    cancel();
    controller = new AbortController();
    const { signal } = controller;
    try {
      await attempt(signal);
      failures = 0;
    } catch (thrown) {
      if (signal.aborted) return;
      failures++;
      failed(asProblem(thrown));
    }
    const retryMillis = Math.min(MAX_RETRY_MILLIS, 250 * 2 ** failures) * (0.75 + Math.random() / 4);
    if (!signal.aborted) timer = setTimeout(run, failures ? retryMillis : pauseMillis);
  }

  const subscriptions = [recovered.subscribe(run), restartOn?.subscribe(run)];
  void run();
  return () => {
    for (const unsubscribe of subscriptions) unsubscribe?.();
    cancel();
  };
}
