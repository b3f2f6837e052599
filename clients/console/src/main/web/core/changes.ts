// SPDX-License-Identifier: Apache-2.0
function flatten(value: unknown, path: string, into: Map<string, string>): Map<string, string> {
  if (typeof value !== "object" || value === null) return into.set(path, JSON.stringify(value));
  for (const [key, child] of Object.entries(value)) {
    const name = Array.isArray(value) ? `[${(child as { name?: string } | null)?.name ?? key}]` : `${path && "."}${key}`;
    flatten(child, path + name, into);
  }
  return into;
}

/** The fields in which a node reads `$$` as one dollar sign. */
const EXPANDED = /^((initC|c)ontainers\[[^\]]*]|releaseCommand|schedules\[[^\]]*]\.run)\.(env\[[^\]]*]\.value|(command|args)\[\d+])$/;

const asTyped = (path: string, value: string) => (EXPANDED.test(path) ? value.split("$$").join("$") : value);

/** One line for each field that differs. Items of a list are matched by name where they have one. */
export function changesBetween(before: object, after: object): string[] {
  const [old, now] = [flatten(before, "", new Map()), flatten(after, "", new Map())];
  const changed = [...now].filter(([path, value]) => old.get(path) !== value && !/]\.name$/.test(path));
  const removed = [...old.keys()].filter((path) => !now.has(path) && !/]\.name$/.test(path));
  return [...changed.map(([path, value]) => `${path} = ${asTyped(path, value)}`), ...removed.map((path) => `${path} removed`)];
}
