// SPDX-License-Identifier: Apache-2.0
import { useEffect, useLayoutEffect, useReducer, useRef, useState } from "preact/hooks";
import { request } from "../api/http";
import { watch } from "../api/kube";
import { repeat } from "../api/repeat";
import type { Resource } from "../api/resources";
import { changed } from "../api/state";
import { asProblem, type Problem } from "../core/problem";
import { Store } from "../core/store";

/** A burst of changes is rendered once in this time. */
export const BATCH_MILLIS = 100;

/** Data from the server. After a failure that passes by itself, the last data stays on the page. */
export interface Remote<T> {
  data?: T;
  problem?: Problem;
  /** Resolves when polled data has been read again. */
  refresh?: () => Promise<void>;
}

export function useStore<T>(store: Store<T>): T {
  const [, render] = useReducer<number, void>((renders) => renders + 1, 0);
  const rendered = store.value;
  useLayoutEffect(() => {
    if (store.value !== rendered) render();
    return store.subscribe(render);
  }, [store, rendered]);
  return rendered;
}

function useRemote<T>(path: string | undefined) {
  const [state, setState] = useState<Remote<T> & { path?: string }>({});
  const failed = (problem: Problem) =>
    setState((last) => ({ path, problem, data: last.path === path && ![403, 404].includes(problem.status) ? last.data : undefined }));
  return { remote: state.path === path ? state : {}, received: (data: T) => setState({ path, data }), failed };
}

/** Reads a path at intervals while the tab is visible, and at once after the user has changed something. */
export function usePoll<T>(path: string | undefined, pauseMillis = 3000): Remote<T> {
  const { remote, received, failed } = useRemote<T>(path);
  useEffect(() => {
    if (!path) return undefined;
    let loaded = false;
    const read = async (signal: AbortSignal) => {
      if (loaded && document.hidden) return;
      received(await request<T>("GET", path, undefined, signal));
      loaded = true;
    };
    return repeat(read, { pauseMillis, failed, restartOn: changed });
  }, [path, pauseMillis]);
  return { ...remote, refresh: path ? () => request<T>("GET", path).then(received) : undefined };
}

const byName = new Intl.Collator("en", { numeric: true });

/** The objects of a Kubernetes collection, sorted by name and kept up to date by a watch. */
export function useWatch<T extends Resource>(path: string | undefined): Remote<T[]> {
  const { remote, received, failed } = useRemote<T[]>(path);
  useEffect(() => {
    if (!path) return undefined;
    let latest: Map<string, T> | undefined;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const publish = () => {
      timer = undefined;
      received([...(latest?.values() ?? [])].sort((a, b) => byName.compare(a.metadata.name, b.metadata.name)));
    };
    const update = (items: Map<string, T>) => {
      timer ??= setTimeout(publish, latest ? BATCH_MILLIS : 0);
      latest = items;
    };
    const stop = repeat((signal) => watch(path, update, signal), { pauseMillis: 1000, failed });
    return () => {
      stop();
      clearTimeout(timer);
    };
  }, [path]);
  return remote;
}

/** The message above all pages. */
export const toast = new Store<{ text: string } | Problem | undefined>(undefined);

/**
 * The state of something that the user starts. `run` never throws, and tells whether the work has succeeded. If the work fails after its
 * dialog or page has been closed, the failure is shown above the current page.
 */
export function useAction() {
  const [state, setState] = useState<{ busy?: boolean; problem?: Problem }>({});
  const isClosed = useRef(false);
  useLayoutEffect(
    () => () => {
      isClosed.current = true;
    },
    [],
  );
  async function run(work: () => Promise<unknown>): Promise<boolean> {
    setState({ busy: true });
    try {
      await work();
      setState({});
      return true;
    } catch (thrown) {
      if (isClosed.current) toast.set(asProblem(thrown));
      else setState({ problem: asProblem(thrown) });
      return false;
    } finally {
      changed.set({});
    }
  }
  return { ...state, run };
}
