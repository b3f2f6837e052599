// SPDX-License-Identifier: Apache-2.0
import { problemFrom } from "../core/problem";
import { pathOf } from "../core/route";
import { readLines, request, send } from "./http";
import type { Resource } from "./resources";

const CORE = ["pods", "secrets", "persistentvolumeclaims"];

/** The path of a project's resources of one kind, of one of them, or of its subresource. */
export const kubePath = (project: string, plural: string, ...rest: string[]) =>
  `/k8s${CORE.includes(plural) ? "/api/v1" : "/apis/statemesh.net/v1alpha1"}${pathOf("namespaces", project, plural, ...rest)}`;

export const withLabel = (path: string, label: string, value: string) =>
  `${path}?${new URLSearchParams({ labelSelector: `statemesh.net/${label}=${value}` })}`;

export const withName = (path: string, name: string) => `${path}?${new URLSearchParams({ fieldSelector: `metadata.name=${name}` })}`;

export const create = (project: string, kind: string, name: string, spec: object) =>
  request("POST", kubePath(project, `${kind.toLowerCase()}s`), { apiVersion: "statemesh.net/v1alpha1", kind, metadata: { name }, spec });

export const list = async <T>(project: string, plural: string) => (await request<{ items: T[] }>("GET", kubePath(project, plural))).items;

export const patch = (path: string, fields: object) => request("PATCH", path, fields);

/** Merges fields into a spec. Lists are replaced whole, so a change of a list fails if the object has changed since it was read. */
export function change(plural: string, { metadata }: Resource, spec: object) {
  const precondition = Object.values(spec).some(Array.isArray) ? { resourceVersion: metadata.resourceVersion } : { uid: metadata.uid };
  return patch(kubePath(metadata.namespace, plural, metadata.name), { metadata: precondition, spec });
}

/** Deletes this object, and never a newer one of the same name. */
export const remove = (plural: string, { metadata }: Resource) =>
  request("DELETE", kubePath(metadata.namespace, plural, metadata.name), { preconditions: { uid: metadata.uid } });

export async function readSecret(project: string, name: string): Promise<[key: string, value: string][]> {
  const secret = await request<{ data?: Record<string, string> }>("GET", kubePath(project, "secrets", name));
  const decode = (base64: string) => new TextDecoder().decode(Uint8Array.from(atob(base64), (letter) => letter.charCodeAt(0)));
  return Object.entries(secret.data ?? {}).map(([key, value]) => [key, decode(value)]);
}

/** Lists a collection and follows its changes until the server ends the watch. `update` gets the same map each time. */
export async function watch<T extends Resource>(path: string, update: (items: Map<string, T>) => void, signal: AbortSignal): Promise<void> {
  const first = await request<{ metadata: { resourceVersion: string }; items: T[] }>("GET", path, undefined, signal);
  const items = new Map(first.items.map((item) => [item.metadata.name, item]));
  update(items);
  const query = new URLSearchParams({ watch: "true", resourceVersion: first.metadata.resourceVersion });
  await readLines(await send("GET", `${path}${path.includes("?") ? "&" : "?"}${query}`, undefined, signal), (lines) => {
    for (const line of lines.filter(Boolean)) {
      const { type, object } = JSON.parse(line) as { type: string; object: T & { code: number } };
      if (type === "ERROR") throw Object.assign(problemFrom(object, object.code), { transient: true });
      if (type === "DELETED") items.delete(object.metadata.name);
      else items.set(object.metadata.name, object);
    }
    if (lines.length > 0) update(items);
  });
}
