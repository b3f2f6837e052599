// SPDX-License-Identifier: Apache-2.0
import { getBytes, JsonRpcProvider, Wallet } from "ethers";
import type { BrowserContext } from "playwright-core";
import { zoneFile } from "./zone";

// biome-ignore lint/suspicious/noExplicitAny: the parameters differ for each method
type Params = any[];

const refusal = (code: number, message: string) => Object.assign(new Error(message), { code });

/** A wallet extension whose key is in the test. Like MetaMask, it starts on another chain, and signs only for the selected one. */
export class TestWallet {
  signer: Wallet;
  declines = false;
  /** If false, the page finds the wallet only as `window.ethereum`. */
  announces = true;
  private chainId = 1;
  private readonly networks = new Map<number, string>();

  constructor(key = Wallet.createRandom().privateKey) {
    this.signer = new Wallet(key);
  }

  get address(): string {
    return this.signer.address.toLowerCase();
  }

  async install(context: BrowserContext): Promise<void> {
    await context.exposeFunction("testWallet", (method: string, params: Params) =>
      this.request(method, params).then(
        (result) => ({ result }),
        ({ code, message }) => ({ error: { code, message } }),
      ),
    );
    await context.addInitScript(`{
      const info = { uuid: crypto.randomUUID(), name: "Test Wallet", rdns: "test.wallet", icon: "https://icon.invalid/not-a-data-url.png" };
      const request = ({ method, params }) => testWallet(method, params).then(({ result, error }) => (error ? Promise.reject(error) : result));
      const announce = () => dispatchEvent(new CustomEvent("eip6963:announceProvider", { detail: { info, provider: { request } } }));
      window.ethereum = { request };
      if (${this.announces}) {
        addEventListener("eip6963:requestProvider", announce);
        announce();
      }
    }`);
  }

  private async request(method: string, [first, second]: Params): Promise<unknown> {
    if (this.declines && /sign|send/.test(method)) throw refusal(4001, "User rejected the request.");
    switch (method) {
      case "eth_requestAccounts":
        return [this.signer.address];
      case "eth_chainId":
        return `0x${this.chainId.toString(16)}`;
      case "wallet_addEthereumChain":
        // Node.js neither resolves nor trusts the console's address, so the zone's own chain is reached directly.
        return void this.networks.set(
          Number(first.chainId),
          first.rpcUrls[0].endsWith("/api/rpc") ? zoneFile("chain.json").rpc : first.rpcUrls[0],
        );
      case "wallet_switchEthereumChain":
        if (!this.networks.has(Number(first.chainId))) throw refusal(4902, "Unrecognized chain ID.");
        this.chainId = Number(first.chainId);
        return null;
      case "personal_sign":
        return this.signer.signMessage(getBytes(first));
      case "eth_signTypedData_v4": {
        const { domain, types, message, primaryType } = JSON.parse(second);
        if (domain.chainId !== this.chainId) throw refusal(-32603, "The message is for another chain than the selected one.");
        return this.signer.signTypedData(domain, { [primaryType]: types[primaryType] }, message);
      }
      case "eth_sendTransaction":
        return this.onChain(async (provider) => (await this.signer.connect(provider).sendTransaction(first)).hash);
      case "eth_getTransactionReceipt":
        return this.onChain((provider) => provider.send(method, [first]));
      default:
        throw refusal(4200, `${method} is not supported.`);
    }
  }

  private async onChain<T>(work: (provider: JsonRpcProvider) => Promise<T>): Promise<T> {
    const provider = new JsonRpcProvider(this.networks.get(this.chainId));
    return work(provider).finally(() => provider.destroy());
  }
}
