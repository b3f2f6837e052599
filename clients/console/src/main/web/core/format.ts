// SPDX-License-Identifier: Apache-2.0
import { Problem } from "./problem";

const SECONDS = [
  ["d", 86_400],
  ["h", 3600],
  ["min", 60],
] as const;

export function duration(seconds: number): string {
  const [unit, size] = SECONDS.find(([, size]) => seconds >= (size === 60 ? size : 2 * size)) ?? ["s", 1];
  return `${Math.max(0, Math.floor(seconds / size))} ${unit}`;
}

/** How far a time is from now, in either direction. A few seconds ahead count as now, because clocks differ. */
export function relativeTime(millis: number, nowMillis: number): string {
  const seconds = (nowMillis - millis) / 1000;
  if (Math.abs(seconds) < 5) return "just now";
  return seconds > 0 ? `${duration(seconds)} ago` : `in ${duration(-seconds)}`;
}

const significant = (value: number) => `${value >= 100 ? Math.round(value) : Number(value.toPrecision(3))}`;

export function bytes(count: number): string {
  const power = Math.min(5, Math.floor(Math.log2(Math.max(1, count)) / 10));
  return `${significant(count / 1024 ** power)} ${["B", "KiB", "MiB", "GiB", "TiB", "PiB"][power]}`;
}

export const cores = (count: number) => `${significant(count > 0 && count < 0.01 ? Number(count.toPrecision(1)) : count)} vCPU`;

export const rate = (perSecond: number) => `${significant(perSecond)}/s`;

export const count = (value: number, noun: string) => `${value.toLocaleString("en-US")} ${noun}${value === 1 ? "" : "s"}`;

/** The value of a Kubernetes quantity such as `500m` or `2Gi`, or 0 if it is not one. */
export function quantity(text: string | number | undefined): number {
  const [, number, prefix, binary] = /^([\d.]+(?:e\d+)?)(?:([numkKMGTP])(i?))?$/.exec(`${text}`) ?? [];
  const power = prefix ? "num_KMGTP".indexOf(prefix === "k" ? "K" : prefix) - 3 : 0;
  const factor = (binary ? 1024 : 1000) ** Math.abs(power);
  return (power < 0 ? Number(number) / factor : Number(number) * factor) || 0;
}

/** Shortens an address or a hash, and leaves other names as they are. */
export const short = (text: string) => (/^0x[0-9a-f]{40,}$/i.test(text) ? `${text.slice(0, 8)}…${text.slice(-4)}` : text);

/** Cuts image digests to the 12 digits that container tools show. */
export const shortDigests = (text = "") => text.replace(/(sha256:[0-9a-f]{12})[0-9a-f]{52}/g, "$1");

/** An image without its registry and its digest. */
export const shortImage = (image = "") => image.replace(/@.*/, "").replace(/^[^/]*[.:][^/]*\//, "");

/** `RollingOut` becomes `Rolling out`. */
export const words = (name: string) =>
  name.replace(/(?<=[a-z])[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`).replace(/^./, (letter) => letter.toUpperCase());

/** Only web addresses become links. */
export const isWebUrl = (url: string) => /^https?:\/\/[^\s/]/.test(url);

/** The name as DNS has it, from what people copy out of a browser. What cannot be parsed is returned as it is. */
export function domainName(typed: string): string {
  const bare = typed
    .trim()
    .replace(/^https?:\/\//i, "")
    .replace(/[./]$/, "");
  try {
    return /[/:@?#]/.test(bare) ? bare : new URL(`https://${bare}`).hostname;
  } catch {
    return bare;
  }
}

/** Like `domainName`, but refuses what cannot be a domain. */
export function requireDomain(typed: string): string {
  const name = domainName(typed);
  if (name.length <= 253 && name.split(".").every((label) => /^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$/.test(label))) return name;
  throw new Problem(`'${typed.trim()}' is not a domain name.`, {
    next: ["enter a name such as shop.example.com, with only letters, digits, hyphens and dots, and without a path or a port"],
  });
}
