// SPDX-License-Identifier: Apache-2.0

export interface RecoveryWindow {
  from: string;
  to: string;
}

/** A time in UTC, without the zone. The start of a window is rounded up, so that it can be restored as shown. */
export const utcText = (time: string, round = Math.floor) =>
  new Date(round(Date.parse(time) / 1000) * 1000).toISOString().slice(0, 19).replace("T", " ");

/** Adds the browser's offset to a typed time that has none. The server checks the result. */
export function withOffset(typed: string, offsetMinutes = (local: string) => -new Date(local).getTimezoneOffset()): string {
  const local = typed.trim().replace(" ", "T");
  if (!/^\d{4}-\d\d-\d\dT\d\d:\d\d(:\d\d(\.\d+)?)?$/.test(local)) return typed.trim();
  const minutes = offsetMinutes(local) || 0;
  const digits = (value: number) => `${Math.floor(value)}`.padStart(2, "0");
  return `${local}${minutes < 0 ? "-" : "+"}${digits(Math.abs(minutes) / 60)}:${digits(Math.abs(minutes) % 60)}`;
}
