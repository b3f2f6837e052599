// SPDX-License-Identifier: Apache-2.0
import { Problem } from "./problem";

/** Checks pasted keys before they are sent, because every member can read a machine's keys. Errors leave out the text. */
export function parseSshKeys(text: string): string[] {
  if (/PRIVATE KEY|PuTTY-User-Key-File/.test(text)) {
    throw new Problem("SSH public keys has a private key.", { next: ["keep it secret, and paste the content of its .pub file"] });
  }
  if (text.includes("PUBLIC KEY")) {
    throw new Problem("SSH public keys has a key in the RFC 4716 or PEM format.", {
      next: ["paste it in the OpenSSH format, which PuTTYgen shows at the top of its window and ssh-keygen -i prints"],
    });
  }
  return text.split(/\r\n?|\n/).flatMap((raw, index) => {
    const line = raw.trim().replace(/\s+/g, " ");
    if (!line || line.startsWith("#")) return [];
    if (!/^(ssh|ecdsa|sk)-\S+ AAAA/.test(line)) {
      throw new Problem(`SSH public keys, line ${index + 1}, is not an OpenSSH public key such as ssh-ed25519 AAAA….`);
    }
    return line;
  });
}
