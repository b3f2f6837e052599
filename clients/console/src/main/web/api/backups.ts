// SPDX-License-Identifier: Apache-2.0

import type { Fields } from "../core/deploy";
import { asProblem, Problem } from "../core/problem";
import { pathOf } from "../core/route";
import { request } from "./http";
import { change, kubePath, patch, readSecret, withName } from "./kube";
import type { Claim, Volume } from "./resources";

const BACKUPS = "statemesh-backups";
const POLL_MILLIS = 1000;
const MAX_POLLS = 60;

const unless = (status: number) => (thrown: unknown) => {
  if (asProblem(thrown).status !== status) throw thrown;
  return undefined;
};

async function storeEntry(project: string, key: string, value?: string) {
  await request("POST", kubePath(project, "secrets"), { apiVersion: "v1", kind: "Secret", metadata: { name: BACKUPS } }).catch(unless(409));
  const encoded = value && btoa(Array.from(new TextEncoder().encode(value), (byte) => String.fromCharCode(byte)).join(""));
  await patch(kubePath(project, "secrets", BACKUPS), { data: { [key]: encoded ?? null } });
}

/** A folder's stored credentials, and those of the form if it has any. Empty fields keep their stored values. */
async function accessTo(project: string, fields: Fields) {
  const url = (fields.url ?? "").trim().replace(/\/+$/, "");
  const { key } = await request<{ key: string }>("POST", pathOf("projects", project, "backup-key"), { url });
  const stored = new Map(await readSecret(project, BACKUPS).catch(unless(404))).get(key);
  const given = ["region", "accessKey", "secretKey", "passphrase", "caBundle"]
    .filter((name) => fields[name])
    .map((name) => [name, name === "passphrase" ? fields[name] : fields[name]?.trim()]);
  const access = {
    region: "us-east-1",
    ...JSON.parse(stored ?? "{}"),
    ...(fields.accessKey && { sessionToken: "" }),
    ...Object.fromEntries(given),
  };
  if (!access.accessKey || !access.secretKey || !access.passphrase) {
    throw new Problem(`The project has no credentials for ${url}.`, { next: ["enter the access key, the secret key and the passphrase"] });
  }
  return { url, key, stored, typed: given.length > 0 ? JSON.stringify(access) : undefined };
}

/** Returns a volume's status once it is as wanted, or nothing if that takes too long. */
async function statusWhen(project: string, id: string, wanted: (status: NonNullable<Volume["status"]>) => unknown) {
  for (let poll = 0; poll < MAX_POLLS; poll++) {
    const status = (await request<{ items: Volume[] }>("GET", withName(kubePath(project, "volumes"), id))).items[0]?.status;
    if (status && wanted(status)) return status;
    await new Promise((resolve) => setTimeout(resolve, POLL_MILLIS));
  }
  return undefined;
}

/** Enables daily backups and starts one. If that fails early, the change is undone, so that a typing error does not end backups that worked. */
export async function scheduleBackups(volume: Volume, fields: Fields): Promise<string> {
  const { namespace, name } = volume.metadata;
  const { url, key, stored, typed } = await accessTo(namespace, fields);
  const nonce = new Date().toISOString();
  if (typed) await storeEntry(namespace, key, typed);
  await change("volumes", volume, { backup: { url, keep: Number(fields.keep), nonce } });
  const result = (await statusWhen(namespace, name, ({ backup }) => backup?.nonce === nonce))?.backup;
  if (!result?.failure)
    return result ? "The volume is backed up. That repeats every day." : "The backup is still running. Check its result under Volumes.";
  if (typed) await storeEntry(namespace, key, stored);
  await change("volumes", volume, { backup: volume.spec?.backup ?? null });
  throw new Problem("The backup failed, so the settings stay as they were.", { evidence: [result.failure] });
}

export const undeleteVolume = ({ metadata, status }: Volume) =>
  request<Claim>("POST", kubePath(metadata.namespace, "persistentvolumeclaims"), {
    apiVersion: "v1",
    kind: "PersistentVolumeClaim",
    metadata: { name: status?.claim },
    spec: { accessModes: ["ReadWriteOnce"], resources: { requests: { storage: `${status?.sizeBytes}` } }, volumeName: metadata.name },
  });
