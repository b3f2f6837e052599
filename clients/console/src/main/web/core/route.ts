// SPDX-License-Identifier: Apache-2.0
// The route is in the URL's fragment, so the server has one page, and the codes in sign-in links stay out of access logs.

export interface Route {
  path: string[];
  query: URLSearchParams;
}

function decode(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
}

export function parseRoute(hash: string): Route {
  const [path = "", ...query] = hash.replace(/^#/, "").split("?");
  return { path: path.split("/").filter(Boolean).map(decode), query: new URLSearchParams(query.join("?")) };
}

/** Joins a path from parts, none of which can name another path. Browsers resolve `..` even when it is percent-encoded. */
export const pathOf = (...parts: (string | number)[]) =>
  parts.map((part) => `/${/^\.\.?$/.test(`${part}`) ? "_" : encodeURIComponent(part)}`).join("");

export const link = (...parts: (string | number)[]) => `#${pathOf(...parts) || "/"}`;
