// Compiles contracts into JSON files with their ABI and bytecode. NODE_PATH is the output of the script `packages`.
// usage: node artifacts.js runtime|creation SOURCES TARGET [FOLDER/]CONTRACT...
const fs = require('fs'), path = require('path'), solc = require('solc');
const [kind, sources, target, ...artifacts] = process.argv.slice(2);
const contracts = artifacts.map(artifact => path.basename(artifact)), mostBytes = 24576; // EIP-170
const read = name => ({ contents: fs.readFileSync(path.join(name.startsWith('@') ? process.env.NODE_PATH : sources, name), 'utf8') });
const outputs = ['abi', 'evm.bytecode.object', 'evm.deployedBytecode.object'];
const input = {
  language: 'Solidity',
  sources: Object.fromEntries(contracts.map(name => [name + '.sol', { content: read(name + '.sol').contents }])),
  settings: { evmVersion: 'cancun', optimizer: { enabled: true, runs: 200 }, metadata: { bytecodeHash: 'none', appendCBOR: false },
    outputSelection: Object.fromEntries(contracts.map(name => [name + '.sol', { [name]: outputs }])) },
};
const output = JSON.parse(solc.compile(JSON.stringify(input), { import: read }));
const isLibraryWarning = error => error.severity === 'warning' && error.sourceLocation?.file.startsWith('@');
const errors = (output.errors || []).filter(error => !isLibraryWarning(error));
for (const error of errors) console.error(error.formattedMessage);
if (errors.length > 0) process.exit(1);
contracts.forEach((name, i) => {
  const { abi, evm } = output.contracts[name + '.sol'][name];
  const code = { runtime: evm.deployedBytecode.object, creation: evm.bytecode.object }, bytes = code.runtime.length / 2;
  if (bytes > mostBytes) { console.error(`${name} has ${bytes} bytes; a contract has ${mostBytes} at most`); process.exit(1); }
  const lines = abi.map(each => '    ' + JSON.stringify(each)).join(',\n');
  const file = path.join(target, artifacts[i] + '.json');
  fs.mkdirSync(path.dirname(file), { recursive: true });
  fs.writeFileSync(file, `{\n  "abi": [\n${lines}\n  ],\n  "${kind}": "0x${code[kind]}"\n}\n`);
});
