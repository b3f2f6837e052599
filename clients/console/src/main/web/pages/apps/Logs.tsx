// SPDX-License-Identifier: Apache-2.0
import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import { kubePath, withLabel } from "../../api/kube";
import { followLog, type LogSource } from "../../api/logs";
import type { Pod } from "../../api/resources";
import { count } from "../../core/format";
import { filterLogs, type LogLine, mergeLogs } from "../../core/logs";
import type { Problem } from "../../core/problem";
import { download } from "../../ui/download";
import { Notice, ProblemView } from "../../ui/feedback";
import { Select } from "../../ui/fields";
import { BATCH_MILLIS, useWatch } from "../../ui/hooks";
import { LogView } from "./LogView";
import type { TabProps } from "./tab";

/** Each container takes one of the requests that the server allows a user at a time. */
const MAX_FOLLOWED = 16;
const TAILS: [string, string][] = [1000, 10_000, 100_000].map((lines) => [`${lines}`, `Last ${count(lines, "line")}`]);

type Source = LogSource & { restarted: boolean };

function sourcesOf(pods: Pod[]): Source[] {
  const started = pods.filter(
    ({ status }) => status?.phase !== "Pending" || status.containerStatuses?.some(({ restartCount }) => restartCount),
  );
  return started
    .toSorted((a, b) => b.metadata.creationTimestamp.localeCompare(a.metadata.creationTimestamp))
    .flatMap(({ metadata: { name: pod }, spec: { containers }, status }) =>
      containers.map(({ name }) => ({
        pod,
        container: name,
        restarted: Boolean(status?.containerStatuses?.find((each) => each.name === name)?.restartCount),
        label: `${pod.split("-").pop()}${containers.length > 1 ? `/${name}` : ""}`,
      })),
    );
}

export function Logs({ scope, application }: TabProps) {
  const id = application.status?.id;
  const pods = useWatch<Pod>(id && withLabel(kubePath(scope.name, "pods"), "application-id", id));
  const [tail, setTail] = useState("1000");
  const [search, setSearch] = useState("");
  const sources = sourcesOf(pods.data ?? []);
  const { lines, problem } = useLogs(scope.name, sources.slice(0, MAX_FOLLOWED), Number(tail));
  const shown = useMemo(() => filterLogs(lines, search), [lines, search]);
  const save = () =>
    download(`${application.metadata.name}.log`, shown.map((line) => `${line.time} ${line.source} ${line.text}\n`).join(""));
  const silence =
    sources.length === 0 ? "No replica is running, so there is no output." : "No output yet. New lines appear as they are written.";
  return (
    <>
      <div class="row">
        <input
          class="grow"
          type="search"
          aria-label="Filter logs"
          placeholder="Filter logs"
          onInput={(event) => setSearch(event.currentTarget.value)}
        />
        <Select aria-label="Lines of each replica" options={TAILS} value={tail} onChange={(event) => setTail(event.currentTarget.value)} />
        <button type="button" onClick={save}>
          Download
        </button>
      </div>
      {sources.length > MAX_FOLLOWED && (
        <Notice>This page follows the newest {MAX_FOLLOWED} containers. statemesh logs follows all.</Notice>
      )}
      <ProblemView problem={[pods.problem, problem].find((each) => each && !each.transient)} />
      <LogView lines={shown} empty={lines.length > 0 ? "No line matches this filter." : silence} />
    </>
  );
}

/** The merged lines of some containers. The lines of a container that is gone stay. */
function useLogs(project: string, sources: Source[], tailLines: number) {
  const [lines, setLines] = useState<LogLine[]>([]);
  const [problems, setProblems] = useState<Record<string, Problem | undefined>>({});
  const followers = useRef(new Map<string, () => void>()).current;
  const pending = useRef<LogLine[][]>([]).current;
  const keyOf = ({ pod, container }: LogSource) => `${pod}/${container}`;
  const latest = useRef(sources);
  latest.current = sources;

  useEffect(() => {
    const timer = setInterval(() => {
      const added = pending.splice(0).flat();
      if (added.length > 0) setLines((known) => mergeLogs(known, added));
    }, BATCH_MILLIS);
    return () => {
      clearInterval(timer);
      for (const stop of followers.values()) stop();
      followers.clear();
      pending.length = 0;
      setLines([]);
    };
  }, [tailLines]);

  useEffect(() => {
    for (const [key, stop] of followers) if (!sources.some((source) => keyOf(source) === key) && followers.delete(key)) stop();
    for (const source of sources.filter((each) => !followers.has(keyOf(each)))) {
      // The API responds with 400 or 404 while a container is starting or has just gone.
      const failed = (problem?: Problem) =>
        setProblems((known) => ({ ...known, [keyOf(source)]: [400, 404].includes(problem?.status ?? 0) ? undefined : problem }));
      const hasRestarted = () => latest.current.some((each) => keyOf(each) === keyOf(source) && each.restarted);
      followers.set(
        keyOf(source),
        followLog(project, source, tailLines, { hasRestarted, received: (added) => pending.push(added), failed }),
      );
    }
  }, [sources.map(keyOf).join(), tailLines]);

  return { lines, problem: sources.map((source) => problems[keyOf(source)]).find(Boolean) };
}
