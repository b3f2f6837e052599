// SPDX-License-Identifier: Apache-2.0
import type { KubeNode } from "../../api/resources";
import type { Election, Session, Tower, Zone } from "../../api/types";
import type { Point } from "../../core/chart";
import { bytes, cores, duration, quantity } from "../../core/format";
import { mesh } from "../../core/money";
import { link, pathOf } from "../../core/route";
import { Chart } from "../../ui/Chart";
import { Empty, Loaded } from "../../ui/feedback";
import { usePoll, useWatch } from "../../ui/hooks";
import { Card, Facts, Page, Stats } from "../../ui/layout";
import { NotFound } from "../../ui/NotFound";
import { Table } from "../../ui/Table";
import { Copyable, Meter, Name, Status } from "../../ui/values";
import { Workloads } from "./Workloads";

const odds = (tower: Tower) => `${Math.round(tower.odds * 100)}%`;

const untilElection = ({ time, epochEnd }: Election) => duration((Date.parse(epochEnd) - Date.parse(time)) / 1000);

const NoTowers = () => (
  <Empty icon="nodes" title="No towers">
    No node builds a Time Tower for this zone, so the zone uses all of its nodes without elections.
  </Empty>
);

export function TowerTable({ towers }: { towers: Tower[] }) {
  const tallest = Math.max(...towers.map(({ height }) => height));
  return (
    <Table
      label="towers"
      rows={towers.toSorted((a, b) => a.node.localeCompare(b.node, "en", { numeric: true }))}
      id={(row) => row.operator}
      text={(row) => `${row.node} ${row.owner} ${row.state}`}
      columns={[
        { title: "Node", cell: (row) => <a href={link("nodes", row.node)}>{row.node}</a> },
        { title: "State", cell: (row) => <Status value={row.state} /> },
        {
          title: "Height",
          cell: (row) => [row.height.toLocaleString("en-US"), <Meter label="Height" used={row.height} total={tallest} />],
        },
        { title: "Proofs", kind: "wide", cell: (row) => (row.growing ? "On time" : `${row.slotsSinceProof} slots behind`) },
        { title: "Owner", kind: "wide", cell: (row) => <Name value={row.owner} /> },
        { title: "Odds", kind: "number", cell: odds },
      ]}
      empty={<NoTowers />}
    />
  );
}

function Machines() {
  const nodes = useWatch<KubeNode>("/k8s/api/v1/nodes");
  const isReady = ({ status }: KubeNode) => status?.conditions?.some(({ type, status }) => type === "Ready" && status === "True");
  return (
    <Card title="Machines">
      <Loaded from={nodes}>
        {(items) => (
          <Table
            label="machines"
            rows={items}
            id={(row) => row.metadata.name}
            text={(row) => row.metadata.name}
            columns={[
              { title: "Node", cell: (row) => row.metadata.name },
              {
                title: "Status",
                cell: (row) => <Status value={isReady(row) ? (row.spec.unschedulable ? "Cordoned" : "Ready") : "NotReady"} />,
              },
              { title: "Class", kind: "wide", cell: (row) => row.metadata.labels?.["statemesh.net/node-class"] },
              { title: "CPU", kind: "number", cell: (row) => cores(quantity(row.status?.allocatable?.cpu)) },
              { title: "Memory", kind: "number", cell: (row) => bytes(quantity(row.status?.allocatable?.memory)) },
            ]}
            empty={<p class="muted">No node has joined the zone yet.</p>}
          />
        )}
      </Loaded>
    </Card>
  );
}

export function Nodes({ zone, session }: { zone: Zone; session?: Session }) {
  const election = usePoll<Election>(zone.chain ? "/market/towers" : undefined);
  return (
    <Page
      title="Nodes"
      about="Each node proves elapsed time with a tower. Every epoch, a draw that favours higher towers elects the nodes that get work."
    >
      {!zone.chain && <NoTowers />}
      {zone.chain && (
        <Loaded from={election}>
          {(loaded) => (
            <>
              <Stats
                items={[
                  ["Elected", `${loaded.elected} of ${loaded.towers.length}`, `The zone has ${loaded.maxNodes} places`],
                  ["Epoch", loaded.epoch.toLocaleString("en-US")],
                  ["Next election", `in ${untilElection(loaded)}`],
                ]}
              />
              <TowerTable towers={loaded.towers} />
            </>
          )}
        </Loaded>
      )}
      {session?.administrator && <Machines />}
    </Page>
  );
}

function Growth({ operator }: { operator: string }) {
  const growth = usePoll<{ heights: Point[] }>(pathOf("market", "towers", operator), 15_000);
  return (
    <Loaded from={growth}>
      {({ heights }) => (
        <Chart
          title="Tower growth"
          points={heights}
          frame={{ from: heights[0]?.[0] ?? 0, to: heights.at(-1)?.[0] ?? 0, maxGap: Infinity }}
          format={(height) => `${height.toLocaleString("en-US")} proofs`}
        />
      )}
    </Loaded>
  );
}

export function NodePage({ name, zone, session }: { name: string; zone: Zone; session?: Session }) {
  const parent: [string, string] = ["Nodes", link("nodes")];
  return (
    <Loaded from={usePoll<Election>("/market/towers")}>
      {(election) => {
        const tower = election.towers.find(({ node }) => node === name);
        if (!tower) return <NotFound what="tower" back={parent} />;
        const earnings = (
          <a class="button primary" href={link("earnings", tower.owner)}>
            Show earnings
          </a>
        );
        return (
          <Page title={name} parent={parent} status={<Status value={tower.state} />} actions={zone.billing && earnings}>
            <Stats
              items={[
                ["Height", tower.height.toLocaleString("en-US"), `At most one proof every ${duration(election.slotSeconds)}`],
                ["Last proof", tower.growing ? "On time" : `${duration(tower.slotsSinceProof * election.slotSeconds)} ago`],
                ["Election odds", odds(tower), `In the draw in ${untilElection(election)}`],
              ]}
            />
            <Card title="Workloads">
              {session && (session.administrator || [tower.owner, tower.operator].includes(session.user)) ? (
                <Workloads node={name} />
              ) : (
                <p class="muted">Sign in with the wallet that owns this tower to see what runs on the node.</p>
              )}
            </Card>
            <Growth operator={tower.operator} />
            <Card title="Tower">
              <Facts
                items={[
                  ["Last election", tower.why],
                  ["Rewards for proofs", mesh(tower.earnedWei)],
                  ["Owner", <Copyable text={tower.owner} label="owner's address" />],
                  ["Operator key", <Copyable text={tower.operator} label="operator's address" />],
                ]}
              />
            </Card>
          </Page>
        );
      }}
    </Loaded>
  );
}
