// SPDX-License-Identifier: Apache-2.0
/** Cuts a stream of text into lines, and drops what a line has beyond `maxLength`. */
export class LineSplitter {
  private rest = "";

  constructor(private readonly maxLength: number) {}

  push(chunk: string): string[] {
    const lines = (this.rest + chunk).split("\n").map((line) => line.slice(0, this.maxLength));
    this.rest = lines.pop() ?? "";
    return lines;
  }

  end(): string[] {
    return this.rest ? this.push("\n") : [];
  }
}
