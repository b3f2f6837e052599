// SPDX-License-Identifier: Apache-2.0
import { Problem } from "../core/problem";
import { request } from "./http";
import { repeat } from "./repeat";
import { login, setOnline, setSession, suspected } from "./state";
import type { Session } from "./types";

const HEARTBEAT_MILLIS = 5000;
const HEARTBEAT_TIMEOUT_MILLIS = 10_000;

/** Notices a silent connection, an expired login, and a sign-in in another tab. */
export function watchSession(): void {
  const check = async () => {
    try {
      const before = login.value;
      const session = await request<Session>("GET", "/session", undefined, AbortSignal.timeout(HEARTBEAT_TIMEOUT_MILLIS));
      if (login.value === before) setSession(session);
    } catch (thrown) {
      if (!(thrown instanceof Problem && thrown.status === 401)) throw thrown;
    }
    setOnline(true);
  };
  repeat(check, { pauseMillis: HEARTBEAT_MILLIS, failed: () => setOnline(false), restartOn: suspected });
}

export async function signIn(method: "token" | "link" | "wallet", body: object, beforeRender?: () => void): Promise<void> {
  const session = await request<Session>("POST", `/login/${method}`, body);
  beforeRender?.();
  setSession(session);
}

export async function signOut(): Promise<void> {
  await request("DELETE", "/session");
  login.set({ state: "anonymous" });
}
