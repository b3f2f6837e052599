// Plays a zone, a customer and an operator with nothing but viem and OpenZeppelin's Merkle library.
import { randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { StandardMerkleTree } from '@openzeppelin/merkle-tree';
import {
  ContractFunctionRevertedError, createTestClient, encodeAbiParameters, encodeFunctionData, erc20Abi, http, keccak256, parseAbi,
  parseAbiParameters, parseSignature, publicActions, toHex, walletActions,
} from 'viem';
import { privateKeyToAccount } from 'viem/accounts';

const EARNED = 0;
const OPERATORS = 10_000;
const DISPUTE_SECONDS = 1;
const abi = parseAbi([
  'function open(string name, address settler, (address arbiter, uint32 disputeSeconds, uint64 bond) terms)',
  'function depositWithAuthorization(bytes32 zone, address wallet, uint64 amount, uint64 hourlyLimit, (uint256 deadline, bytes32 salt, uint8 v, bytes32 r, bytes32 s) signed)',
  'function charge(bytes32 zone, (address wallet, uint64 total)[] charges)',
  'function post(bytes32 zone, bytes32 root, uint40 periodEnd)',
  'function multicall(bytes[] calls)',
  'function claim(bytes32 zone, address wallet, uint64 total, bytes32[] proof)',
  'function requestWithdrawal(bytes32 zone, address wallet, uint64 amount, uint256 deadline, bytes signature)',
  'function withdraw(bytes32 zone, address wallet)',
  'function release(bytes32 zone, address wallet, uint64 highest)',
  'error WithdrawalNotDue(uint256 payableAt)',
]);

const input = JSON.parse(readFileSync(0, 'utf8'));
const { payments, token, isForced } = input;
const [amount, charge] = [BigInt(input.deposit), BigInt(input.charge)];
const [customer, settler] = [input.key, input.zoneKey].map(key => privateKeyToAccount(key));
const operators = Array.from({ length: OPERATORS }, (_, index) => keccak256(toHex(index)).slice(0, 42));
const client = createTestClient({ mode: 'anvil', transport: http(input.rpc, { timeout: 60_000 }), pollingInterval: 200 })
  .extend(publicActions).extend(walletActions);
const chainId = await client.getChainId();
const hash = (types, ...values) => keccak256(encodeAbiParameters(parseAbiParameters(types), values));
const zone = hash('address, string', settler.address, 'zone');
const now = async () => (await client.getBlock()).timestamp;

async function send(account, functionName, ...args) {
  const receipt = await client.waitForTransactionReceipt({ hash: await client.writeContract({ account, address: payments, abi, functionName, args }) });
  if (receipt.status !== 'success') throw new Error(`${functionName} has reverted.`);
  return receipt;
}

// Returns when the chain's time has advanced by this many seconds. An idle chain may need a transaction to make a block.
async function advance(seconds) {
  const target = await now() + BigInt(seconds);
  if (isForced) await client.increaseTime({ seconds });
  while (await now() < target) {
    await client.waitForTransactionReceipt({ hash: await client.sendTransaction({ account: customer, to: customer.address }) });
  }
}

// The zone pays the gas, as its relay does.
async function depositWithOneSignature(hourlyLimit) {
  const [deadline, salt] = [await now() + 1800n, toHex(randomBytes(32))];
  const fields = { from: 'address', to: 'address', value: 'uint256', validAfter: 'uint256', validBefore: 'uint256', nonce: 'bytes32' };
  const { v, r, s } = parseSignature(await customer.signTypedData({
    domain: { name: await client.readContract({ address: token, abi: erc20Abi, functionName: 'name' }), version: '1', chainId, verifyingContract: token },
    types: { ReceiveWithAuthorization: Object.entries(fields).map(([name, type]) => ({ name, type })) },
    primaryType: 'ReceiveWithAuthorization',
    message: {
      from: customer.address, to: payments, value: amount, validAfter: deadline - 3600n, validBefore: deadline,
      nonce: hash('address, bytes32, uint64, bytes32', payments, zone, hourlyLimit, salt),
    },
  }));
  await send(settler, 'depositWithAuthorization', zone, customer.address, amount, hourlyLimit, { deadline, salt, v: Number(v), r, s });
}

async function settleAndClaim() {
  const rows = operators.map((wallet, index) => [chainId, payments, zone, token, wallet, EARNED, index === 0 ? charge : 0n]);
  const tree = StandardMerkleTree.of(rows, ['uint256', 'address', 'bytes32', 'address', 'address', 'uint8', 'uint256']);
  await send(settler, 'multicall', [
    encodeFunctionData({ abi, functionName: 'charge', args: [zone, [{ wallet: customer.address, total: charge }]] }),
    encodeFunctionData({ abi, functionName: 'post', args: [zone, tree.root, Number(await now())] }),
  ]);
  await advance(DISPUTE_SECONDS);
  return (await send(customer, 'claim', zone, operators[0], charge, tree.getProof(0))).gasUsed;
}

async function withdrawEverything() {
  await send(customer, 'requestWithdrawal', zone, customer.address, amount, 0n, '0x');
  const requestedAt = await now();
  const earlyWithdrawal = await client.simulateContract({ account: customer, address: payments, abi, functionName: 'withdraw', args: [zone, customer.address] })
    .then(() => 'paid', error => error.walk(cause => cause instanceof ContractFunctionRevertedError)?.data?.errorName ?? error.message);
  if (isForced) {
    await advance(23 * 3600);
    await send(customer, 'withdraw', zone, customer.address);
  } else {
    await send(settler, 'release', zone, customer.address, amount);
  }
  return { earlyWithdrawal, waitedSeconds: await now() - requestedAt };
}

await send(settler, 'open', 'zone', settler.address, { arbiter: settler.address, disputeSeconds: DISPUTE_SECONDS, bond: 1n });
await depositWithOneSignature(amount / 24n);
await advance(1);
const claimGas = await settleAndClaim();
const withdrawal = await withdrawEverything();
const tokensOf = wallet => client.readContract({ address: token, abi: erc20Abi, functionName: 'balanceOf', args: [wallet] });
const tokens = { customer: await tokensOf(customer.address), operator: await tokensOf(operators[0]), contract: await tokensOf(payments) };
console.log(JSON.stringify({ claimGas, ...withdrawal, tokens }, (_, value) => typeof value === 'bigint' ? String(value) : value));
