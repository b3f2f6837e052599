// SPDX-License-Identifier: Apache-2.0
import { Problem } from "./problem";

/** Parses `NAME=value` lines as people paste them from a .env file. Errors leave out the line's text, which may be a secret. */
export function parseVariables(field: string, text: string): Record<string, string> {
  const variables = new Map<string, string>();
  text.split(/\r\n?|\n/).forEach((raw, index) => {
    const line = raw.trim();
    if (!line || line.startsWith("#")) return;
    const [, name, value = ""] = /^(?:export\s+)?([A-Za-z_][\w.-]*)\s*=\s*(.*)$/.exec(line) ?? [];
    const place = `${field}, line ${index + 1},`;
    if (!name) throw new Problem(`${place} does not have the form NAME=value.`);
    if (variables.has(name)) throw new Problem(`${place} sets ${name} a second time.`);
    const quoted = /^(["'])(.*?)\1(?:\s+#.*)?$/.exec(value);
    if (!quoted && /^["']/.test(value)) throw new Problem(`${place} starts with a quote, but does not end with it.`);
    if (!quoted && /\s#/.test(line)) {
      throw new Problem(`${place} has a # that may start a comment.`, { next: ["remove the comment, or put the value in quotes"] });
    }
    variables.set(name, quoted?.[2] ?? value);
  });
  return Object.fromEntries(variables);
}

/** Decodes a text file as editors save it: UTF-8 or UTF-16, with or without a byte order mark. */
export function decodeFile(name: string, content: Uint8Array): string {
  const encoding = { "255,254": "utf-16le", "254,255": "utf-16be" }[content.slice(0, 2).join()] ?? "utf-8";
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(content);
  } catch {
    throw new Problem(`The file ${name} is not UTF-8 or UTF-16 text.`, { next: ["save it as UTF-8"] });
  }
}
