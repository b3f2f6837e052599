// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

/// @notice Runs several calls in one. It implements the interface of Multicall3, which wallets and libraries use to batch reads.
/// @dev Anyone can make it call anything, so it must never hold funds or approvals.
contract Multicall {
    struct Request {
        address to;
        bytes input;
    }

    struct OptionalRequest {
        address to;
        bool mayFail;
        bytes input;
    }

    struct PaidRequest {
        address to;
        bool mayFail;
        uint256 value;
        bytes input;
    }

    struct Outcome {
        bool success;
        bytes output;
    }

    function aggregate(Request[] calldata requests) external payable returns (uint256, bytes[] memory outputs) {
        outputs = new bytes[](requests.length);
        for (uint256 i = 0; i < requests.length; i++) {
            outputs[i] = _run(requests[i].to, 0, requests[i].input, false).output;
        }
        return (block.number, outputs);
    }

    function tryAggregate(bool mustSucceed, Request[] calldata requests) public payable returns (Outcome[] memory outcomes) {
        outcomes = new Outcome[](requests.length);
        for (uint256 i = 0; i < requests.length; i++) {
            outcomes[i] = _run(requests[i].to, 0, requests[i].input, !mustSucceed);
        }
    }

    /// @dev The hash of the running block is always zero in the EVM.
    function tryBlockAndAggregate(bool mustSucceed, Request[] calldata requests) public payable returns (uint256, bytes32, Outcome[] memory) {
        return (block.number, 0, tryAggregate(mustSucceed, requests));
    }

    function blockAndAggregate(Request[] calldata requests) external payable returns (uint256, bytes32, Outcome[] memory) {
        return tryBlockAndAggregate(true, requests);
    }

    function aggregate3(OptionalRequest[] calldata requests) external payable returns (Outcome[] memory outcomes) {
        outcomes = new Outcome[](requests.length);
        for (uint256 i = 0; i < requests.length; i++) {
            outcomes[i] = _run(requests[i].to, 0, requests[i].input, requests[i].mayFail);
        }
    }

    function aggregate3Value(PaidRequest[] calldata requests) external payable returns (Outcome[] memory outcomes) {
        outcomes = new Outcome[](requests.length);
        uint256 total;
        for (uint256 i = 0; i < requests.length; i++) {
            total += requests[i].value;
            outcomes[i] = _run(requests[i].to, requests[i].value, requests[i].input, requests[i].mayFail);
        }
        require(total == msg.value, "Multicall3: value mismatch");
    }

    function getEthBalance(address account) external view returns (uint256) {
        return account.balance;
    }

    function getBlockHash(uint256 number) external view returns (bytes32) {
        return blockhash(number);
    }

    function getLastBlockHash() external view returns (bytes32) {
        return blockhash(block.number - 1);
    }

    function getCurrentBlockCoinbase() external view returns (address) {
        return block.coinbase;
    }

    function getBlockNumber() external view returns (uint256) {
        return block.number;
    }

    function getCurrentBlockDifficulty() external view returns (uint256) {
        return block.prevrandao;
    }

    function getCurrentBlockGasLimit() external view returns (uint256) {
        return block.gaslimit;
    }

    function getCurrentBlockTimestamp() external view returns (uint256) {
        return block.timestamp;
    }

    function getBasefee() external view returns (uint256) {
        return block.basefee;
    }

    function getChainId() external view returns (uint256) {
        return block.chainid;
    }

    function _run(address to, uint256 value, bytes calldata input, bool mayFail) private returns (Outcome memory outcome) {
        (outcome.success, outcome.output) = to.call{value: value}(input);
        require(outcome.success || mayFail, "Multicall3: call failed");
    }
}
