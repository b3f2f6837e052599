// SPDX-License-Identifier: Apache-2.0
import { asProblem, Problem } from "./problem";

/** The prefix of the keys in a folder, however its slashes were typed. */
export const folderPrefix = (folder: string) =>
  folder
    .split("/")
    .filter(Boolean)
    .map((part) => `${part}/`)
    .join("");

/** Uploads files in turn. The first failure ends the upload, and says which files are stored. */
export async function uploadEach<F extends { name: string }>(files: F[], upload: (file: F, index: number) => Promise<unknown>) {
  const names = (some: F[]) => some.map(({ name }) => name).join(", ");
  for (const [index, file] of files.entries()) {
    await upload(file, index).catch((thrown) => {
      const problem = asProblem(thrown);
      if (files.length === 1) throw problem;
      const outcome = [`Stored: ${names(files.slice(0, index)) || "none"}`, `Not stored: ${names(files.slice(index))}`];
      throw new Problem(problem.message, { ...problem, evidence: [...problem.evidence, ...outcome] });
    });
  }
}
