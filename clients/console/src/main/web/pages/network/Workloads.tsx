// SPDX-License-Identifier: Apache-2.0
import { bytes, cores } from "../../core/format";
import { dollars } from "../../core/money";
import { pathOf } from "../../core/route";
import { Loaded } from "../../ui/feedback";
import { usePoll } from "../../ui/hooks";
import { Table } from "../../ui/Table";
import { Status } from "../../ui/values";

interface NodePod {
  project: string;
  name: string;
  phase: string;
  images: string[];
  cpuMillis: number;
  memoryMib: number;
  hourlyMicros: bigint;
}

export function Workloads({ node }: { node: string }) {
  return (
    <Loaded from={usePoll<{ pods: NodePod[]; hourlyMicros: bigint }>(pathOf("nodes", node), 15_000)}>
      {({ pods, hourlyMicros }) => (
        <>
          <Table
            label="pods"
            rows={pods}
            id={(row) => `${row.project}/${row.name}`}
            text={(row) => `${row.project} ${row.name} ${row.images.join(" ")}`}
            columns={[
              { title: "Pod", cell: (row) => `${row.project}/${row.name}` },
              { title: "Status", cell: (row) => <Status value={row.phase} /> },
              { title: "Images", kind: "wide", cell: (row) => row.images.map((image) => image.split("@")[0]).join(", ") },
              { title: "Size", kind: "wide", cell: (row) => `${cores(row.cpuMillis / 1000)}, ${bytes(row.memoryMib * 2 ** 20)}` },
              { title: "Per hour", kind: "number", cell: (row) => dollars(row.hourlyMicros) },
            ]}
            empty={<p class="muted">No pods run on this node.</p>}
          />
          {hourlyMicros > 0n && <p class="muted">These pods earn about {dollars(hourlyMicros)} per hour, without volumes and traffic.</p>}
        </>
      )}
    </Loaded>
  );
}
