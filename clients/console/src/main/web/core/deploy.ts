// SPDX-License-Identifier: Apache-2.0
import { gitAddress, registryOf, repositoryOf } from "./git";
import { Problem } from "./problem";
import { parseVariables } from "./variables";

export type Source = "image" | "git" | "compose";
export type Fields = Partial<Record<string, string>>;

/** A valid application name from the last part of an image or a repository. */
export function suggestName(source: string): string {
  const path = source.trim().replace(/(#|@sha256:).*/, "");
  const last =
    path
      .replace(/(\.git)?\/*$/, "")
      .split("/")
      .pop() ?? "";
  const name = last
    .replace(/:.*/, "")
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, "-");
  return name
    .replace(/^[^a-z]+/, "")
    .slice(0, 40)
    .replace(/-+$/, "");
}

export type DeployRequest = { name?: string } & Record<string, unknown>;

/** What a deploy does only on request, with the code of the error that it otherwise fails with. */
export const LOSSES = [
  { name: "removeGuards", code: "SM-ROLLOUT-021", label: "Remove these guards" },
  { name: "replaceVolumes", code: "SM-ROLLOUT-023", label: "Replace these volumes with empty ones. They keep their data." },
];

/**
 * The request for a form, or nothing while a required field is empty. Empty settings keep their current or default values.
 * A new application never replaces one of the same name, unless a failed attempt of this form has left it behind.
 */
export function deployRequest(source: Source, fields: Fields, existing?: string, attempted?: string): DeployRequest | undefined {
  const text = (name: string) => fields[name]?.trim() || undefined;
  const number = (name: string) => (text(name) === undefined ? undefined : Number(text(name)));
  const losses = Object.fromEntries(LOSSES.filter(({ name }) => fields[name]).map(({ name }) => [name, true]));
  if (source === "compose") {
    const { compose = "", dotEnv = "" } = fields;
    if (!text("name") && /^services:/m.test(compose) && !/^name:/m.test(compose)) {
      throw new Problem("The Compose file needs a name.", {
        next: ["enter one under Name, and use it again for later versions of the file"],
      });
    }
    return text("compose") ? { compose, name: text("name"), files: { ".env": dotEnv }, ...losses } : undefined;
  }
  const origin = text(source);
  if (!origin && !existing) return undefined;
  if (text("volumeSize") && !text("volumePath")) {
    throw new Problem("The volume has a size, but no path.", { next: ["enter its folder under Volume path, or clear Volume size"] });
  }
  const name = existing ?? text("name") ?? suggestName(origin ?? "");
  return {
    name,
    [source]: source === "git" && origin ? gitAddress(repositoryOf(fields)) : origin,
    trigger: origin && text("trigger"),
    gitUser: text("gitToken") && text("gitUser"),
    gitToken: text("gitToken"),
    registry: text("registryPassword") && {
      server: text("registry") ?? registryOf(text("image") ?? ""),
      username: text("registryUser"),
      password: fields.registryPassword,
    },
    databases: text("database") && [text("database")],
    port: number("port"),
    replicas: number("replicas"),
    cpu: text("cpu"),
    memory: text("memory"),
    env: parseVariables("Variables", fields.env ?? ""),
    secretEnv: parseVariables("Secrets", fields.secretEnv ?? ""),
    buildEnv: text("buildEnv") && parseVariables("Build variables", fields.buildEnv ?? ""),
    volumes: text("volumePath") && [{ name: "data", path: text("volumePath"), size: text("volumeSize") ?? "1Gi" }],
    onlyNew: !existing && name !== attempted,
    ...losses,
  };
}
