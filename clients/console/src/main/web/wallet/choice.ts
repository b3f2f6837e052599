// SPDX-License-Identifier: Apache-2.0
import { Problem } from "../core/problem";
import { Store } from "../core/store";
import { Signer, type Wallet, wallets } from "./provider";

/** The wallet that the user has chosen, by its reverse domain name. */
export const chosenWallet = new Store(sessionStorage.getItem("wallet"));
chosenWallet.subscribe(() => sessionStorage.setItem("wallet", chosenWallet.value ?? ""));

export const currentWallet = (): Wallet | undefined =>
  wallets.value.find(({ info }) => info.rdns === chosenWallet.value) ?? wallets.value[0];

export async function connect(expected?: string): Promise<Signer> {
  const wallet = currentWallet();
  if (!wallet)
    throw new Problem("This browser has no wallet.", { next: ["install an Ethereum wallet extension, or use the statemesh CLI"] });
  return Signer.connect(wallet, expected);
}
