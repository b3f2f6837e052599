// SPDX-License-Identifier: Apache-2.0
export interface LogLine {
  /** RFC 3339 in UTC with nine decimals, so that text order is time order. */
  time: string;
  source: string;
  text: string;
}

export const MAX_LOG_LINES = 200_000;
/** Keeps the page's memory bounded when lines are long. */
export const MAX_LOG_CHARACTERS = 50_000_000;

// biome-ignore lint/suspicious/noControlCharactersInRegex: it removes terminal escapes and the characters that reorder text
const CONTROLS = /\x1b\[[0-?]*[ -/]*[@-~]|[\x00-\x08\x0a-\x1f\x7f\u202a-\u202e\u2066-\u2069]/g;

/** Parses a line of a log that was requested with timestamps. */
export function parseLogLine(raw: string, source: string): LogLine | undefined {
  const stamp = /^(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d)(?:\.(\d{1,9}))?(Z|[+-]\d\d:\d\d) ?/.exec(raw);
  if (!stamp) return undefined;
  const second = stamp[3] === "Z" ? stamp[1] : new Date(`${stamp[1]}${stamp[3]}`).toISOString().slice(0, 19);
  return { time: `${second}.${(stamp[2] ?? "").padEnd(9, "0")}Z`, source, text: raw.slice(stamp[0].length).replace(CONTROLS, "") };
}

/** Remembers how far one container's log was read. A new request starts at a whole second, and so repeats some lines. */
export class LogCursor {
  private time = "";
  private seenAtTime = 0;
  private replaying = false;
  private toSkip = 0;

  /** Call it before each request. It returns that request's `sinceTime`. */
  resume(): string | undefined {
    this.replaying = true;
    this.toSkip = this.seenAtTime;
    return this.time ? `${this.time.slice(0, 19)}Z` : undefined;
  }

  isNew(line: LogLine): boolean {
    if (this.replaying && (line.time < this.time || (line.time === this.time && this.toSkip-- > 0))) return false;
    this.replaying = false;
    // Standard output and standard error can be slightly out of order.
    if (line.time > this.time) [this.time, this.seenAtTime] = [line.time, 1];
    else if (line.time === this.time) this.seenAtTime++;
    return true;
  }
}

/** Returns the newest lines of both lists in time order. */
export function mergeLogs(lines: LogLine[], added: LogLine[], maxLines = MAX_LOG_LINES, maxCharacters = MAX_LOG_CHARACTERS): LogLine[] {
  // The sort is stable, and takes linear time on lists that are almost in order.
  const merged = lines.concat(added).sort((a, b) => (a.time < b.time ? -1 : a.time > b.time ? 1 : 0));
  let first = merged.length;
  for (let room = maxCharacters; first > 0 && merged.length - first < maxLines; first--) {
    room -= merged[first - 1]?.text.length ?? 0;
    if (room < 0) break;
  }
  return first === 0 ? merged : merged.slice(first);
}

export function filterLogs(lines: LogLine[], search: string): LogLine[] {
  if (!search) return lines;
  const pattern = new RegExp(search.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&"), "i");
  return lines.filter((line) => pattern.test(line.text) || line.source === search);
}

/** The rows to render for a scroll position, with a margin on both sides. */
export function visibleRows(total: number, rowPixels: number, top: number, height: number): [first: number, end: number] {
  const margin = 20;
  const rows = Math.ceil(height / rowPixels);
  const first = Math.min(Math.floor(top / rowPixels), total - rows);
  return [Math.max(0, first - margin), Math.min(total, Math.max(0, first) + rows + margin)];
}
