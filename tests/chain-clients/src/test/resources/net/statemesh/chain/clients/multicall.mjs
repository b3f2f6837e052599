// SPDX-License-Identifier: Apache-2.0
// Batches a read that succeeds and one that fails through the usual address of Multicall3.
import {createPublicClient, http as overHttp, parseAbi} from 'viem';
import {http, print} from './flow.mjs';

const address = '0xca11bde05977b3631167028862be2a173976ca11';
const abi = parseAbi(['function getChainId() view returns (uint256)', 'function missing() view returns (uint256)']);
const [known, unknown] = await createPublicClient({transport: overHttp(http)}).multicall({
  multicallAddress: address,
  contracts: abi.map(({name}) => ({address, abi, functionName: name})),
});
print({chainId: Number(known.result), unknown: unknown.status});
