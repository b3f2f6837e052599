// SPDX-License-Identifier: Apache-2.0
// The browser talks to the project's object server itself, so no object passes the console's server or its origin (ADR 113).

import { asAttachment, type BucketAccess, type Hashes, parseListing, presign, xmlText } from "../core/objects";
import { Problem } from "../core/problem";
import { readSecret } from "./kube";
import type { Bucket } from "./resources";

const PAGE_ENTRIES = 50;
const MAX_UPLOAD_BYTES = 5 * 2 ** 30;

const utf8 = (text: string) => new TextEncoder().encode(text);

const hashes: Hashes = {
  digest: (text) => crypto.subtle.digest("SHA-256", utf8(text)),
  hmac: async (key, text) =>
    crypto.subtle.sign("HMAC", await crypto.subtle.importKey("raw", key, { name: "HMAC", hash: "SHA-256" }, false, ["sign"]), utf8(text)),
};

const MANAGED_LABELS = ["statemesh.net/database-archive", "statemesh.net/file-system", "statemesh.net/volume-backups"];

/** Whether a database or a file system keeps its data in the bucket. The zone lets only that service's key write to it. */
export const isManaged = ({ metadata }: Bucket) => MANAGED_LABELS.some((label) => metadata.labels?.[label] !== undefined);

/** The keys that are not reserved for a service. */
export const ownKeys = (bucket: Bucket) =>
  (bucket.status?.keys ?? []).filter(({ permission }) => permission === "ReadOnly" || !isManaged(bucket));

export const writingKey = (bucket: Bucket) => ownKeys(bucket).find(({ permission }) => permission !== "ReadOnly");

/** The address comes from the status, because members can edit the Secret. It is read each time, because keys rotate. */
async function accessTo(bucket: Bucket): Promise<BucketAccess> {
  const key = writingKey(bucket) ?? ownKeys(bucket)[0];
  if (!key || !bucket.status?.url) throw new Problem("The bucket has no access key.");
  const {
    AWS_ACCESS_KEY_ID = "",
    AWS_SECRET_ACCESS_KEY = "",
    AWS_REGION = "",
  } = Object.fromEntries(await readSecret(bucket.metadata.namespace, key.secret));
  return { url: bucket.status.url, region: AWS_REGION, keyId: AWS_ACCESS_KEY_ID, secret: AWS_SECRET_ACCESS_KEY };
}

async function call(bucket: Bucket, method: string, key: string, parameters = {}, init: RequestInit = {}): Promise<string> {
  const url = await presign(hashes, await accessTo(bucket), new Date(), method, key, parameters);
  const response = await fetch(url, { ...init, method, credentials: "omit", redirect: "error", cache: "no-store" }).catch(() => {
    throw new Problem("The project's object server cannot be reached.", {
      next: [`check that this browser trusts the certificate of ${new URL(url).host}`],
    });
  });
  const text = await response.text();
  if (response.ok) return text;
  if (response.status === 412) throw new Problem(`${key} already exists.`, { next: ["select Replace existing objects"] });
  throw new Problem(xmlText(text, "Message") || `The object server responded with status ${response.status}.`, {
    code: xmlText(text, "Code"),
  });
}

export async function listObjects(bucket: Bucket, prefix: string, token?: string) {
  const parameters = { "list-type": "2", "encoding-type": "url", delimiter: "/", prefix, "max-keys": `${PAGE_ENTRIES}` };
  return parseListing(await call(bucket, "GET", "", token ? { ...parameters, "continuation-token": token } : parameters));
}

export async function putObject(bucket: Bucket, key: string, body: Blob, replace: boolean): Promise<void> {
  if (body.size > MAX_UPLOAD_BYTES) throw new Problem(`${key} is larger than 5 GiB.`, { next: ["use an S3 client"] });
  await call(bucket, "PUT", key, {}, { body, headers: replace ? {} : { "If-None-Match": "*" } });
}

export const deleteObject = (bucket: Bucket, key: string) => call(bucket, "DELETE", key);

export async function downloadObject(bucket: Bucket, key: string): Promise<void> {
  open(await presign(hashes, await accessTo(bucket), new Date(), "GET", key, asAttachment(key)), "_blank", "noopener,noreferrer");
}
