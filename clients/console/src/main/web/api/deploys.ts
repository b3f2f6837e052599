// SPDX-License-Identifier: Apache-2.0
import { consoleText, warningsIn } from "../core/advice";
import type { DeployRequest } from "../core/deploy";
import { asProblem, type Problem } from "../core/problem";
import { Store } from "../core/store";
import { rollOut } from "./deploy";
import type { Plan } from "./types";

const MAX_LINES = 2000;
const MAX_WARNINGS = 20;
const MAX_ENDED = 10;

export interface Deploy {
  request: DeployRequest;
  project: string;
  /** The requested name, and then the applications that were deployed. */
  names: string[];
  running: boolean;
  lines: string[];
  warnings: string[];
  problem?: Problem;
}

/** The deploys of this tab, newest first. A Compose deploy ends with its request, so no page may own that request. */
export const deploys = new Store<Deploy[]>([]);

let requests = new AbortController();

export async function startDeploy(project: string, request: DeployRequest): Promise<Plan> {
  const { signal } = requests;
  const update = (change: (deploy: Deploy) => Partial<Deploy>) =>
    deploys.set(deploys.value.map((each) => (each.request === request ? { ...each, ...change(each) } : each)));
  const progress = (line: string) =>
    update(({ lines, warnings }) => ({
      lines: [...lines.slice(1 - MAX_LINES), consoleText(line)],
      warnings: [...new Set([...warnings, ...warningsIn([line])])].slice(0, MAX_WARNINGS),
    }));
  const isReplaced = (each: Deploy) => each.project === project && each.request.name === request.name;
  deploys.set([
    { request, project, names: request.name ? [request.name] : [], running: true, lines: ["Starting…"], warnings: [] },
    ...deploys.value.filter((each) => each.running),
    ...deploys.value.filter((each) => !each.running && !isReplaced(each)).slice(0, MAX_ENDED),
  ]);
  try {
    const result = await rollOut(project, request, progress, signal);
    update(() => ({ running: false, names: result.applications.map(({ name }) => name) }));
    return result;
  } catch (thrown) {
    update(() => ({ running: false, problem: asProblem(thrown) }));
    throw thrown;
  }
}

export const hideDeploy = ({ request }: Deploy) => deploys.set(deploys.value.filter((each) => each.request !== request));

/**
 * Has the browser ask before the tab is closed during a deploy, except from Git, which continues in the zone.
 * The returned function ends and forgets all deploys, for the next user.
 */
export function guardDeploys(): () => void {
  const ask = (event: Event) => deploys.value.some(({ running, request }) => running && !request.git) && event.preventDefault();
  addEventListener("beforeunload", ask);
  return () => {
    removeEventListener("beforeunload", ask);
    requests.abort();
    requests = new AbortController();
    deploys.set([]);
  };
}
