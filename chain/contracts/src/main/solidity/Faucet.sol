// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {SystemCalled} from "./SystemCalled.sol";

/// @notice Dispenses test coins on networks where they have no value. It is funded at genesis, and accepts deposits.
contract Faucet is SystemCalled {
    /// @notice The payout, in wei.
    uint256 public amount;
    /// @notice The minimum time between payouts to one recipient.
    uint64 public intervalSeconds;
    /// @notice The Unix time of each recipient's earliest next payout.
    mapping(address recipient => uint256 time) public nextDrip;

    event Dripped(address indexed to, uint256 amount);

    /// @notice Amount and interval are set once, at genesis.
    error AlreadyInitialized();
    /// @notice Genesis did not initialize the faucet.
    error NotInitialized();
    /// @notice The amount and interval must be positive.
    error ZeroSetting();
    /// @notice The recipient must wait until this Unix time.
    error TooEarly(address to, uint256 nextTime);
    /// @notice The balance is below one payout.
    error Empty(uint256 balance, uint256 amount);
    /// @notice The recipient rejected the transfer.
    error Refused(address to);

    receive() external payable {}

    /// @notice Called once, at genesis.
    function initialize(uint256 amount_, uint64 intervalSeconds_) external onlySystem {
        if (amount != 0) revert AlreadyInitialized();
        if (amount_ == 0 || intervalSeconds_ == 0) revert ZeroSetting();
        (amount, intervalSeconds) = (amount_, intervalSeconds_);
    }

    /// @notice Pays a recipient. Any account may call this for any recipient.
    function drip(address payable to) external {
        if (amount == 0) revert NotInitialized();
        if (block.timestamp < nextDrip[to]) revert TooEarly(to, nextDrip[to]);
        if (address(this).balance < amount) revert Empty(address(this).balance, amount);
        nextDrip[to] = block.timestamp + intervalSeconds;
        emit Dripped(to, amount);
        (bool taken,) = to.call{value: amount}("");
        if (!taken) revert Refused(to);
    }
}
