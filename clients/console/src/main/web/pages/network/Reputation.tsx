// SPDX-License-Identifier: Apache-2.0
import type { NodeSize, Reputation } from "../../api/types";
import { bytes, cores, count, words } from "../../core/format";
import { link, pathOf } from "../../core/route";
import { Empty, Loaded, Notice } from "../../ui/feedback";
import { usePoll } from "../../ui/hooks";
import { Card, Facts, Page, Stats } from "../../ui/layout";
import { Table } from "../../ui/Table";
import { Status, Time } from "../../ui/values";

const POLL_MILLIS = 15_000;

const size = ({ cpuMillis, memoryBytes }: NodeSize) => `${cores(cpuMillis / 1000)}, ${bytes(memoryBytes)}`;

/** Rounds down, so that only a perfect record shows as 100%. */
const percent = (share: number) => `${Math.floor(share * 10_000 + 1e-9) / 100}%`;

const availability = (node: Reputation) => (node.observed ? percent(node.availability) : "Not measured");

const ifChallenged = (node: Reputation, text: string) => (node.challenges.length > 0 ? text : "Not measured");

const state = (node: Reputation) => <Status value={node.failing ? "Failing" : node.ready ? "Ready" : "NotReady"} />;

export function Reputations() {
  const list = usePoll<{ nodes: Reputation[]; total: number }>("/market/reputation", POLL_MILLIS);
  return (
    <Page
      title="Reputation"
      about="The zone challenges nodes that joined without an invitation, and grants them the capacity that they prove."
    >
      <Loaded from={list}>
        {({ nodes, total }) => (
          <>
            <Table
              label="nodes"
              rows={nodes}
              id={(row) => row.name}
              text={(row) => `${row.name} ${row.tier}`}
              columns={[
                { title: "Node", cell: (row) => <a href={link("reputation", row.name)}>{row.name}</a> },
                { title: "Tier", cell: (row) => words(row.tier) },
                { title: "Status", cell: state },
                { title: "Offered", kind: "wide", cell: (row) => size(row.offered) },
                { title: "Proven", kind: "wide", cell: (row) => ifChallenged(row, size(row.proven)) },
                { title: "Challenges passed", kind: "wide", cell: (row) => ifChallenged(row, percent(row.passRate)) },
                { title: "Availability", kind: "number", cell: availability },
              ]}
              empty={
                <Empty icon="reputation" title="No nodes">
                  No operator has joined a machine to this zone.
                </Empty>
              }
            />
            {total > nodes.length && <p class="muted">The list leaves out {count(total - nodes.length, "node")}.</p>}
          </>
        )}
      </Loaded>
    </Page>
  );
}

export function Challenges({ name }: { name: string }) {
  const found = usePoll<Reputation>(pathOf("market", "reputation", name), POLL_MILLIS);
  return (
    <Page title={name} parent={["Reputation", link("reputation")]} status={found.data && state(found.data)}>
      <Loaded from={found}>
        {(node) => (
          <>
            {node.failing && (
              <Notice tone="bad">
                <strong>This node's earnings are withheld until it proves its offer.</strong>
                <p>{node.failure}</p>
              </Notice>
            )}
            <Stats
              items={[
                ["Tier", words(node.tier)],
                ["Availability", availability(node), "Recent time counts more"],
                ["Challenges passed", ifChallenged(node, percent(node.passRate))],
              ]}
            />
            <Card title="Capacity">
              <Facts
                items={[
                  ["Offered", size(node.offered)],
                  ["Proven", ifChallenged(node, size(node.proven))],
                  ["Proven disk", ifChallenged(node, bytes(node.proven.diskBytes))],
                  ["Proven bandwidth", ifChallenged(node, `${Math.floor(node.proven.bitsPerSecond / 1e6)} Mbit/s`)],
                ]}
              />
            </Card>
            <Card title="Latest challenges">
              <Table
                label="challenges"
                rows={[...node.challenges].reverse()}
                id={(row) => `${row.epochSecond}`}
                text={(row) => row.message}
                columns={[
                  { title: "Time", cell: (row) => <Time value={row.epochSecond * 1000} /> },
                  { title: "Result", cell: (row) => <Status value={row.passed ? "Passed" : "Failed"} /> },
                  { title: "Asked", kind: "wide", cell: (row) => size(row.asked) },
                  { title: "Proved", cell: (row) => size(row.proved) },
                  { title: "Message", kind: "wide", cell: (row) => row.message },
                ]}
                empty={<p class="muted">The zone has not challenged this node.</p>}
              />
            </Card>
          </>
        )}
      </Loaded>
    </Page>
  );
}
