// SPDX-License-Identifier: Apache-2.0
import { useState } from "preact/hooks";
import type { Point } from "../../core/chart";
import { bytes, cores, rate } from "../../core/format";
import { pathOf } from "../../core/route";
import { Chart } from "../../ui/Chart";
import { Loaded } from "../../ui/feedback";
import { Select } from "../../ui/fields";
import { usePoll } from "../../ui/hooks";
import type { TabProps } from "./tab";

type Series = "cpuCores" | "memoryBytes" | "requestsPerSecond" | "errorsPerSecond";
type Samples = { from: number; to: number; stepSeconds: number } & Partial<Record<Series, Point[]>>;

const RANGES: [string, string][] = [
  ["900", "Last 15 minutes"],
  ["3600", "Last hour"],
  ["86400", "Last 24 hours"],
  ["604800", "Last 7 days"],
];

const usePoints = ({ scope, application }: TabProps, seconds: string) =>
  usePoll<Samples>(pathOf("history", scope.name, application.metadata.name, seconds), 15_000);

function Charts({ samples, small }: { samples: Samples; small?: boolean }) {
  const frame = { from: samples.from, to: samples.to, maxGap: 1.5 * samples.stepSeconds };
  return (
    <div class={small ? "columns small" : "columns"}>
      <Chart title="CPU" points={samples.cpuCores ?? []} frame={frame} format={cores} />
      <Chart title="Memory" points={samples.memoryBytes ?? []} frame={frame} format={bytes} unit={2 ** 20} />
      <Chart title="Requests" points={samples.requestsPerSecond ?? []} frame={frame} format={rate} />
      {!small && <Chart title="Errors" points={samples.errorsPerSecond ?? []} frame={frame} format={rate} />}
    </div>
  );
}

/** The last minutes, or nothing if the zone keeps no history. The Metrics tab explains why. */
export function RecentMetrics(props: TabProps) {
  const { data } = usePoints(props, "300");
  return data ? <Charts samples={data} small /> : null;
}

export function Metrics(props: TabProps) {
  const [seconds, setSeconds] = useState("900");
  const history = usePoints(props, seconds);
  return (
    <>
      <div class="row">
        <p class="muted grow">Values are sums over all replicas. Errors are responses with a 5xx status.</p>
        <Select aria-label="Time range" options={RANGES} value={seconds} onChange={(event) => setSeconds(event.currentTarget.value)} />
      </div>
      <Loaded from={history}>{(samples) => <Charts samples={samples} />}</Loaded>
    </>
  );
}
