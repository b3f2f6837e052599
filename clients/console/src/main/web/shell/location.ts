// SPDX-License-Identifier: Apache-2.0
import { parseRoute } from "../core/route";
import { Store } from "../core/store";

export const route = new Store(parseRoute(location.hash));
addEventListener("hashchange", () => route.set(parseRoute(location.hash)));

export function go(hash: string): void {
  location.hash = hash;
}

/** Navigates without leaving the current address in the browser's history. */
export function redirect(hash: string): void {
  location.replace(hash);
  route.set(parseRoute(hash));
}
