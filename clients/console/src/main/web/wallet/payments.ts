// SPDX-License-Identifier: Apache-2.0
import { request } from "../api/http";
import type { Account, Bridge, WalletSummary } from "../api/types";
import { defaultLimit } from "../core/funds";
import { parseDollars, plainDollars } from "../core/money";
import { Problem } from "../core/problem";
import { pathOf } from "../core/route";
import type { Network, Signer } from "./provider";

const RECEIPT_POLL_MILLIS = 1000;
const MAX_RECEIPT_POLLS = 600;

export const accountPath = (project: string, ...rest: string[]) => pathOf("billing", "v1", "projects", project, ...rest);

/** Checks what the user has typed, and returns it as the API accepts it. */
export function amountOf(text = ""): string {
  const micros = parseDollars(text);
  if (micros === undefined) throw new Problem(`The amount is '${text}', but must be dollars such as 25 or 1.50, with up to six decimals.`);
  return plainDollars(micros);
}

/** Fetches the message of a payment, has the wallet sign it, and returns the hash of the transaction that the zone has sent. */
async function signAndSubmit(signer: Signer, path: string, kind: string, amount: string, hourlyLimit = ""): Promise<string> {
  const payment = { kind, wallet: signer.address, amount, hourlyLimit };
  const { message, deadline } = await request<{ message: { domain: { chainId: number } }; deadline: number }>("POST", path, payment);
  const add = { chainName: "StateMesh", rpcUrl: `${location.origin}/api/rpc`, symbol: "MESH" };
  const signature = await signer.signTyped({ chainId: message.domain.chainId, add }, message);
  return (await request<{ transaction: string }>("POST", path, { ...payment, deadline, signature })).transaction;
}

export const pay = (signer: Signer, kind: "withdraw" | "limit" | "autoClaim", amount: string) =>
  signAndSubmit(signer, "/market/payments", kind, amount);

/** Returns the wallet's hourly limit, or the one that a deposit of this amount gives it. */
export const limitAfter = (summary: WalletSummary, micros: bigint) =>
  summary.hourlyLimitMicros ?? defaultLimit(micros, summary.hourlyMicros);

/** Deposits from the wallet or from the zone's former pot. The signature also sets the wallet's first limit. */
export const fund = (signer: Signer, kind: "deposit" | "move", summary: WalletSummary, micros: bigint) =>
  signAndSubmit(signer, "/market/payments", kind, plainDollars(micros), plainDollars(limitAfter(summary, micros)));

export const claim = (wallet: string) => request<{ paidMicros: bigint }>("POST", "/market/payments", { kind: "claim", wallet });

/** Has the wallet sign that it pays for a project. The signature is valid for one link. */
export async function consent(signer: Signer, project: string): Promise<{ wallet: string; signature: string }> {
  const { zone, linkChallenge } = await request<Account>("GET", accountPath(project));
  const signature = await signer.signText(`I pay for the project ${project} in the StateMesh zone ${zone}.\nChallenge: ${linkChallenge}`);
  return { wallet: signer.address, signature };
}

/** Starts a transfer through the bridge, and returns the hash of the transaction that identifies it. */
export async function startTransfer(signer: Signer, bridge: Bridge, kind: string, amount: string): Promise<string> {
  if (kind === "out") return signAndSubmit(signer, "/market/transfers", kind, amount);
  const network: Network = { chainId: bridge.foreign.chainId };
  if (bridge.developmentRpc) network.add = { chainName: "StateMesh test bridge", rpcUrl: bridge.developmentRpc, symbol: "ETH" };
  const body = { kind, wallet: signer.address, amount };
  const { transactions } = await request<{ transactions: { to: string; data: string }[] }>("POST", "/market/transfers", body);
  let hash = "";
  for (const call of transactions) {
    if (hash) await approved(signer, hash);
    hash = await signer.send(network, call);
  }
  return hash;
}

async function approved(signer: Signer, hash: string): Promise<void> {
  for (let polls = 0; polls < MAX_RECEIPT_POLLS; polls++) {
    const receipt = await signer.receipt(hash);
    if (receipt && Number(receipt.status) === 1) return;
    if (receipt) break;
    await new Promise((resolve) => setTimeout(resolve, RECEIPT_POLL_MILLIS));
  }
  throw new Problem(`The approval ${hash} has not succeeded, so no tokens were moved.`, {
    next: ["check it in your wallet, and try again"],
  });
}
