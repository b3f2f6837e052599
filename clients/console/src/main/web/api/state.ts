// SPDX-License-Identifier: Apache-2.0
import { Store } from "../core/store";
import type { Session } from "./types";

/** An expired login keeps its session, so that the page and its forms stay as they are until the user has signed in again. */
export type Login = { state: "unknown" | "anonymous"; session?: undefined } | { state: "active" | "expired"; session: Session };

export const login = new Store<Login>({ state: "unknown" });
/** Only the heartbeat decides this, so that one failing request cannot make it flap. */
export const online = new Store(true);
/** Changes when a request has not reached the server, which sends a heartbeat at once. */
export const suspected = new Store({});
/** Changes when the connection or the login has come back, which restarts all streams. */
export const recovered = new Store({});
/** Changes after the user has changed something, which refreshes what is polled. */
export const changed = new Store({});

export function setOnline(value: boolean): void {
  const returned = value && !online.value;
  online.set(value);
  if (returned) recovered.set({});
}

export function setSession(session: Session): void {
  const { state, session: known } = login.value;
  if (state !== "active" || known.login !== session.login) login.set({ state: "active", session });
  if (state === "expired") recovered.set({});
}

export function loseSession(): void {
  const { state, session } = login.value;
  if (state === "active") login.set({ state: "expired", session });
  if (state === "unknown") login.set({ state: "anonymous" });
}
