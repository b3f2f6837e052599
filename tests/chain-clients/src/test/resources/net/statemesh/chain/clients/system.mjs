// SPDX-License-Identifier: Apache-2.0
// Follows the first log of the Staking contract, which the end of an epoch emits, to the transaction and the receipt, as an indexer does.
import {JsonRpcProvider} from 'ethers';
import {createPublicClient, http as overHttp, pad, toHex} from 'viem';
import {http, print} from './flow.mjs';

const viem = createPublicClient({transport: overHttp(http)});
const ethers = new JsonRpcProvider(http);
const [{transactionHash: hash, blockNumber}] = await viem.getLogs({address: pad(toHex('Staking'), {size: 20}), fromBlock: 'earliest'});
const found = [
  await viem.getTransaction({hash}),
  await viem.getTransactionReceipt({hash}),
  (await ethers.getBlock(blockNumber, true)).getPrefetchedTransaction(0),
  await ethers.getTransactionReceipt(hash),
];
print({hash, senders: found.map((each) => each.from)});
