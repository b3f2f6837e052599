// SPDX-License-Identifier: Apache-2.0
import { LineSplitter } from "../core/lines";
import { parseWithAmounts } from "../core/money";
import { Problem, problemFrom } from "../core/problem";
import { login, loseSession, online, suspected } from "./state";

/** A Kubernetes object, and so a line of a watch, has at most about 1.5 MiB. */
const MAX_EVENT_CHARACTERS = 4_000_000;

function unreachable(method: string, path: string): Problem {
  if (online.value && path !== "/session") suspected.set({});
  const next = method === "GET" ? [] : ["check whether the change took effect before you repeat it"];
  return new Problem("The connection to the zone was lost.", { next, transient: true });
}

/** Sends a request to the console's server, and throws a Problem unless it succeeds. */
export async function send(method: string, path: string, body?: object, signal?: AbortSignal): Promise<Response> {
  const sentAs = login.value;
  const type = method === "PATCH" ? "application/merge-patch+json" : "application/json";
  const response = await fetch(`/api${path}`, {
    method,
    signal,
    headers: body && { "Content-Type": type },
    body: JSON.stringify(body),
  }).catch((thrown) => {
    throw signal?.aborted && signal.reason?.name !== "TimeoutError" ? thrown : unreachable(method, path);
  });
  // Only the router responds without JSON, when the console's server is down.
  if (response.status >= 502 && !response.headers.get("Content-Type")?.includes("json")) throw unreachable(method, path);
  if (response.ok) return response;
  if (response.status === 401 && login.value === sentAs && !path.startsWith("/login/")) loseSession();
  throw problemFrom(await response.json().catch(() => undefined), response.status);
}

export async function request<T>(method: string, path: string, body?: object, signal?: AbortSignal): Promise<T> {
  const text = await (await send(method, path, body, signal)).text();
  return (text ? (path.startsWith("/k8s/") ? JSON.parse(text) : parseWithAmounts(text)) : undefined) as T;
}

/** Hands over the lines of a response as they arrive. A last line that a broken connection has cut off is dropped. */
export async function readLines(response: Response, receive: (lines: string[]) => void, maxLength = MAX_EVENT_CHARACTERS): Promise<void> {
  const reader = response.body?.pipeThrough(new TextDecoderStream()).getReader();
  const splitter = new LineSplitter(maxLength);
  while (reader) {
    const { done, value } = await reader.read().catch(() => {
      throw new Problem("The connection to the zone was interrupted.", { transient: true });
    });
    receive(done ? splitter.end() : splitter.push(value));
    if (done) return;
  }
}
