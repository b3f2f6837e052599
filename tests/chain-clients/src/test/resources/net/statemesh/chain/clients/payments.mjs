// Deposits or claims with nothing but viem, OpenZeppelin's Merkle library and the documentation.
import { readFileSync } from 'node:fs';
import { StandardMerkleTree } from '@openzeppelin/merkle-tree';
import { createWalletClient, erc20Abi, http, parseAbi, publicActions } from 'viem';
import { privateKeyToAccount } from 'viem/accounts';

const { rpc, key, pot, leaves } = JSON.parse(readFileSync(0, 'utf8'));
const account = privateKeyToAccount(key);
const client = createWalletClient({ account, transport: http(rpc, { timeout: 60_000 }), pollingInterval: 200 }).extend(publicActions);
const abi = parseAbi([
  'function deposit(bytes32 zone, address wallet, uint64 amount)',
  'function claim(bytes32 zone, address wallet, uint64 total, bytes32[] proof)',
]);
const send = async call => client.waitForTransactionReceipt({ hash: await client.writeContract(call) });

if (leaves === undefined) {
  await send({ address: pot.token, abi: erc20Abi, functionName: 'approve', args: [pot.payments, 2_000_000n] });
  await send({ address: pot.payments, abi, functionName: 'deposit', args: [pot.zone, account.address, 2_000_000n] });
} else {
  const rows = leaves.map(leaf => [pot.chainId, pot.payments, pot.zone, pot.token, leaf.wallet, leaf.kind, leaf.total]);
  const tree = StandardMerkleTree.of(rows, ['uint256', 'address', 'bytes32', 'address', 'address', 'uint8', 'uint256']);
  const index = leaves.findIndex(leaf => leaf.kind === 0);
  await send({ address: pot.payments, abi, functionName: 'claim', args: [pot.zone, leaves[index].wallet, BigInt(leaves[index].total), tree.getProof(index)] });
  console.log(tree.root);
}
