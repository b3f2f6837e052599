// SPDX-License-Identifier: Apache-2.0
import {createRequire} from 'node:module';
import ethers from '@nomicfoundation/hardhat-ethers';
import matchers from '@nomicfoundation/hardhat-ethers-chai-matchers';
import mocha from '@nomicfoundation/hardhat-mocha';

const path = createRequire(import.meta.url).resolve('solc/soljson.js');

export default {
  plugins: [ethers, matchers, mocha],
  // a compiler by its path, or Hardhat fetches one
  solidity: {version: '0.8.39', path, settings: {evmVersion: 'cancun'}},
  networks: {chain: {type: 'http', url: process.env.CHAIN_URL, accounts: [process.env.CHAIN_KEY]}},
};
