// SPDX-License-Identifier: Apache-2.0
import { request } from "../../api/http";
import type { Zone } from "../../api/types";
import { short } from "../../core/format";
import { mesh } from "../../core/money";
import { link, pathOf } from "../../core/route";
import { go } from "../../shell/location";
import { Loaded, Notice } from "../../ui/feedback";
import { usePoll } from "../../ui/hooks";
import { Card, Facts, Page, Stats } from "../../ui/layout";
import { SearchForm } from "../../ui/SearchForm";
import { Table } from "../../ui/Table";
import { Copyable, Name, Status, Time } from "../../ui/values";

// Numbers are hexadecimal strings, as in Ethereum's JSON-RPC.
type Header = { number: string; hash: string; timestamp: string; gasUsed: string };
type Transfer = { hash: string; from: string; to: string | null; value: string };
type Receipt = { status: string; gasUsed: string; effectiveGasPrice: string; contractAddress: string | null; logs: unknown[] };
type Transaction = Transfer & { blockNumber: string | null; nonce: string; input: string; receipt: Receipt | null };

const PARENT: [string, string] = ["Chain", link("chain")];
const MAX_INPUT_CHARACTERS = 2000;

const whole = (hex: string) => BigInt(hex).toLocaleString("en-US");

const BlockLink = ({ number }: { number: string }) => <a href={link("chain", "blocks", `${BigInt(number)}`)}>{whole(number)}</a>;

/** A hash names either a transaction or a block. */
async function lookUp(text: string) {
  const found = text.startsWith("0x") && (await request("GET", pathOf("market", "transactions", text)).catch(() => false));
  go(link("chain", found ? "transactions" : "blocks", text.replace(/,/g, "")));
}

export function Blocks({ zone }: { zone: Zone }) {
  type Latest = { chainId: number; epoch: number; blocks: (Header & { transactionCount: number })[] };
  const latest = usePoll<Latest>(zone.chain ? "/market/blocks" : undefined, 2000);
  return (
    <Page title="Chain" about="The chain elects the zone's nodes and settles its payments.">
      {zone.chain ? (
        <SearchForm
          label="Block number, block hash or transaction hash"
          accepts={["[0-9,]+|0x[0-9a-fA-F]{64}", "A number, or 0x and 64 hexadecimal digits"]}
          search={lookUp}
        />
      ) : (
        <Notice>This zone has no chain.</Notice>
      )}
      {zone.chain && (
        <Loaded from={latest}>
          {({ chainId, epoch, blocks }) => (
            <>
              <Stats
                items={[
                  ["Latest block", whole(blocks[0]?.number ?? "0")],
                  ["Epoch", epoch.toLocaleString("en-US")],
                  ["Chain ID", chainId],
                ]}
              />
              <Table
                label="latest blocks"
                rows={blocks}
                id={(row) => row.hash}
                columns={[
                  { title: "Block", cell: (row) => <BlockLink number={row.number} /> },
                  { title: "Time", cell: (row) => <Time value={Number(row.timestamp) * 1000} /> },
                  { title: "Hash", kind: "wide", cell: (row) => <Name value={row.hash} /> },
                  { title: "Transactions", kind: "number", cell: (row) => row.transactionCount },
                  { title: "Gas used", kind: "wide number", cell: (row) => whole(row.gasUsed) },
                ]}
              />
            </>
          )}
        </Loaded>
      )}
    </Page>
  );
}

export function BlockPage({ id }: { id: string }) {
  const block = usePoll<Header & { parentHash: string; transactions: Transfer[] }>(pathOf("market", "blocks", id), 60_000);
  return (
    <Page title={block.data ? `Block ${whole(block.data.number)}` : "Block"} parent={PARENT}>
      <Loaded from={block}>
        {({ number, hash, parentHash, timestamp, gasUsed, transactions }) => (
          <>
            <Card title="Header">
              <Facts
                items={[
                  ["Hash", <Copyable text={hash} label="block hash" />],
                  ["Parent", Number(number) > 0 && <a href={link("chain", "blocks", parentHash)}>{short(parentHash)}</a>],
                  ["Time", new Date(Number(timestamp) * 1000).toUTCString()],
                  ["Gas used", whole(gasUsed)],
                ]}
              />
            </Card>
            <Card title="Transactions">
              <Table
                label="transactions"
                rows={transactions}
                id={(row) => row.hash}
                columns={[
                  { title: "Hash", cell: (row) => <a href={link("chain", "transactions", row.hash)}>{short(row.hash)}</a> },
                  { title: "From", kind: "wide", cell: (row) => <Name value={row.from} /> },
                  { title: "To", kind: "wide", cell: (row) => <Name value={row.to ?? "New contract"} /> },
                  { title: "Value", kind: "number", cell: (row) => mesh(BigInt(row.value)) },
                ]}
                empty={<p class="muted">This block has no transactions.</p>}
              />
            </Card>
          </>
        )}
      </Loaded>
    </Page>
  );
}

export function TransactionPage({ hash }: { hash: string }) {
  const transaction = usePoll<Transaction>(pathOf("market", "transactions", hash), 5000);
  return (
    <Page title="Transaction" parent={PARENT}>
      <Loaded from={transaction}>
        {({ from, to, value, nonce, input, blockNumber, receipt }) => (
          <Card title="Details">
            <Facts
              items={[
                ["Status", <Status value={receipt ? (Number(receipt.status) === 1 ? "Succeeded" : "Reverted") : "Pending"} />],
                ["Hash", <Copyable text={hash} label="transaction hash" />],
                ["Block", blockNumber && <BlockLink number={blockNumber} />],
                ["From", <Copyable text={from} label="sender" />],
                [to ? "To" : "New contract", <Copyable text={to ?? receipt?.contractAddress ?? ""} label="recipient" />],
                ["Value", mesh(BigInt(value))],
                [
                  "Fee",
                  receipt && `${mesh(BigInt(receipt.gasUsed) * BigInt(receipt.effectiveGasPrice))} for ${whole(receipt.gasUsed)} gas`,
                ],
                ["Nonce", whole(nonce)],
                ["Events", receipt?.logs.length],
                [
                  "Input",
                  input !== "0x" && (
                    <Copyable text={input} label="input">
                      {input.length > MAX_INPUT_CHARACTERS ? `${input.slice(0, MAX_INPUT_CHARACTERS)}…` : input}
                    </Copyable>
                  ),
                ],
              ]}
            />
          </Card>
        )}
      </Loaded>
    </Page>
  );
}
