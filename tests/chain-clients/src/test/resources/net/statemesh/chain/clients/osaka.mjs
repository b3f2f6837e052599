// SPDX-License-Identifier: Apache-2.0
// Delegations (EIP-7702) and passkey signatures (EIP-7951) through viem.
import {generateKeyPairSync, sign} from 'node:crypto';
import {createWalletClient, http as overHttp, keccak256, publicActions, sha256, toHex, zeroAddress} from 'viem';
import {privateKeyToAccount} from 'viem/accounts';
import {http, key, notebook, print} from './flow.mjs';

const account = privateKeyToAccount(key);
const friend = privateKeyToAccount(keccak256(key));
const client = createWalletClient({account, transport: overHttp(http), pollingInterval: 50}).extend(publicActions);
const mined = async (sending) => client.waitForTransactionReceipt({hash: await sending});
const {contractAddress} = await mined(client.deployContract({...notebook, args: [4n]}));
await mined(client.sendTransaction({to: friend.address, value: 1n}));

async function delegate(address, authorization) {
  const authorizationList = [await client.signAuthorization(authorization)];
  const call = {address, abi: notebook.abi, functionName: 'write', args: [11n, 'delegated'], authorizationList};
  const estimate = await client.estimateContractGas(call);
  const {status, type, gasUsed, logs, transactionHash: hash} = await mined(client.writeContract(call));
  const code = (await client.getCode({address})) ?? '0x';
  return {
    estimate, status, type, gasUsed, code,
    loggers: logs.map((log) => log.address),
    nonce: await client.getTransactionCount({address, blockTag: 'pending'}),
    number: code === '0x' ? null : await client.readContract({address, abi: notebook.abi, functionName: 'number'}),
    authorizations: (await client.getTransaction({hash})).authorizationList,
  };
}

async function verifyPasskey() {
  const {privateKey, publicKey} = generateKeyPairSync('ec', {namedCurve: 'P-256'});
  const message = Buffer.from('challenge');
  const signature = sign('sha256', message, {key: privateKey, dsaEncoding: 'ieee-p1363'});
  const point = publicKey.export({type: 'spki', format: 'der'}).subarray(-64);
  const data = toHex(Buffer.concat([sha256(message, 'bytes'), signature, point]));
  return (await client.call({to: toHex(0x100, {size: 20}), data})).data;
}

print({
  sponsored: await delegate(friend.address, {account: friend, contractAddress}),
  own: await delegate(account.address, {contractAddress, executor: 'self'}),
  cleared: await delegate(account.address, {contractAddress: zeroAddress, executor: 'self'}),
  passkey: await verifyPasskey(),
});
