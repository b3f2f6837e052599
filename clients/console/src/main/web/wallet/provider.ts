// SPDX-License-Identifier: Apache-2.0
// Browser wallets, found by EIP-6963 and used through EIP-1193.
import { asProblem, Problem } from "../core/problem";
import { Store } from "../core/store";

interface Provider {
  request(call: { method: string; params?: unknown[] }): Promise<unknown>;
}

export interface Wallet {
  info: { uuid: string; name: string; icon?: string; rdns: string };
  provider: Provider;
}

export interface Network {
  chainId: number;
  /** What a wallet needs to add the network. Without it, the wallet must already know the network. */
  add?: { chainName: string; rpcUrl: string; symbol: string };
}

const MAX_WALLETS = 16;
const REFUSED = 4001;
const UNKNOWN_CHAIN = 4902;

/** Older wallets, and the browsers inside many mobile wallets, only set `window.ethereum`. */
const UNANNOUNCED = { uuid: "", name: "Browser Wallet", rdns: "" };

export const wallets = new Store<Wallet[]>([]);

export function discoverWallets(): void {
  addEventListener("eip6963:announceProvider", (event) => {
    const found = (event as CustomEvent<Wallet>).detail;
    const known = wallets.value.filter(({ info }) => info !== UNANNOUNCED);
    if (known.length < MAX_WALLETS && !known.some(({ info }) => info.uuid === found.info.uuid)) wallets.set([...known, found]);
  });
  dispatchEvent(new Event("eip6963:requestProvider"));
  const provider = (globalThis as { ethereum?: Provider }).ethereum;
  if (provider && wallets.value.length === 0) wallets.set([{ info: UNANNOUNCED, provider }]);
}

/** One account of a wallet. */
export class Signer {
  private constructor(
    private readonly wallet: Wallet,
    readonly address: string,
  ) {}

  /** Asks for access. With `expected`, it refuses any other account, because the user can switch accounts at any time. */
  static async connect(wallet: Wallet, expected?: string): Promise<Signer> {
    const accounts = (await ask<string[]>(wallet, "eth_requestAccounts")).map((account) => account.toLowerCase());
    const address = expected ? accounts.find((account) => account === expected.toLowerCase()) : accounts[0];
    if (address) return new Signer(wallet, address);
    throw expected
      ? new Problem(`${wallet.info.name} is not using the account ${expected}.`, { next: ["select that account in the wallet"] })
      : new Problem(`${wallet.info.name} has no account.`, { next: ["create or unlock an account in the wallet"] });
  }

  signText(text: string): Promise<string> {
    const hex = Array.from(new TextEncoder().encode(text), (byte) => byte.toString(16).padStart(2, "0")).join("");
    return ask(this.wallet, "personal_sign", `0x${hex}`, this.address);
  }

  async signTyped(network: Network, message: object): Promise<string> {
    await this.switchTo(network);
    return ask(this.wallet, "eth_signTypedData_v4", this.address, JSON.stringify(message));
  }

  async send(network: Network, call: { to: string; data: string }): Promise<string> {
    await this.switchTo(network);
    return ask(this.wallet, "eth_sendTransaction", { ...call, from: this.address, chainId: hexId(network) });
  }

  receipt(hash: string): Promise<{ status: string } | null> {
    return ask(this.wallet, "eth_getTransactionReceipt", hash);
  }

  private async switchTo(network: Network): Promise<void> {
    const chainId = hexId(network);
    const isCurrent = async () => Number(await ask(this.wallet, "eth_chainId")) === network.chainId;
    if (await isCurrent()) return;
    try {
      await this.wallet.provider.request({ method: "wallet_switchEthereumChain", params: [{ chainId }] });
    } catch (thrown) {
      if (codeOf(thrown) !== UNKNOWN_CHAIN || !network.add) throw explained(this.wallet, thrown);
      const { chainName, rpcUrl, symbol } = network.add;
      const nativeCurrency = { name: symbol, symbol, decimals: 18 };
      await ask(this.wallet, "wallet_addEthereumChain", { chainId, chainName, rpcUrls: [rpcUrl], nativeCurrency });
      await ask(this.wallet, "wallet_switchEthereumChain", { chainId });
    }
    if (!(await isCurrent())) {
      throw new Problem(`${this.wallet.info.name} has not switched to chain ${network.chainId}.`, {
        next: ["select that network in the wallet"],
      });
    }
  }
}

const hexId = (network: Network) => `0x${network.chainId.toString(16)}`;

/** MetaMask's mobile app wraps the error that has the code. */
function codeOf(thrown: unknown): number | undefined {
  const error = thrown as { code?: number; data?: { originalError?: { code?: number } } } | undefined;
  return error?.data?.originalError?.code ?? error?.code;
}

const explained = (wallet: Wallet, thrown: unknown) =>
  codeOf(thrown) === REFUSED
    ? new Problem(`The request was declined in ${wallet.info.name}.`)
    : new Problem(`${wallet.info.name} reported an error.`, { evidence: [asProblem(thrown).message] });

async function ask<T>(wallet: Wallet, method: string, ...params: unknown[]): Promise<T> {
  try {
    return (await wallet.provider.request({ method, params })) as T;
  } catch (thrown) {
    throw explained(wallet, thrown);
  }
}
