// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IERC20Metadata} from "@openzeppelin/contracts/token/ERC20/extensions/IERC20Metadata.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {Gateway} from "./Gateway.sol";

/// @notice Locks one token on another EVM chain. Amounts are micro-dollars whatever the token's decimals, so nothing is rounded.
contract Vault is Gateway {
    IERC20Metadata public immutable token;
    /// @notice Units of the token per micro-dollar.
    uint256 public immutable scale;

    error UnsupportedDecimals(uint8 decimals);
    error TransferShort(uint256 sent, uint256 received);

    constructor(address installer_, uint256 remoteChain_, Policy memory policy, IERC20Metadata token_) Gateway(installer_, remoteChain_, policy) {
        uint8 decimals = token_.decimals();
        require(decimals >= 6 && decimals <= 18, UnsupportedDecimals(decimals));
        token = token_;
        scale = 10 ** (decimals - 6);
    }

    /// @param zone the pot that credits the recipient's billing balance, or zero to pay the wallet
    function deposit(uint256 targetChain, address recipient, uint64 amount, bytes32 zone) external nonReentrant {
        send(targetChain, msg.sender, recipient, amount, zone);
        uint256 before = token.balanceOf(address(this));
        SafeERC20.safeTransferFrom(token, msg.sender, address(this), amount * scale);
        uint256 arrived = token.balanceOf(address(this)) - before;
        require(arrived == amount * scale, TransferShort(amount * scale, arrived)); // guard: Qubit
    }

    function pay(Transfer calldata transfer) internal override {
        require(received <= sent, MoreThanLocked());
        SafeERC20.safeTransfer(token, transfer.recipient, transfer.amount * scale);
    }

    function isBacked() internal view override returns (bool) {
        return token.balanceOf(address(this)) >= (sent - received) * scale;
    }
}
