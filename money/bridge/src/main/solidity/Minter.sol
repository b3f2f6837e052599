// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IERC3009} from "@openzeppelin/contracts/interfaces/draft-IERC3009.sol";
import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {Gateway} from "./Gateway.sol";

interface IStablecoin is IERC20, IERC3009 {
    function mint(address to, uint256 amount) external;
    function burn(uint256 amount) external;
    function unbackedSupply() external view returns (uint256);
}

interface IPayments {
    function token() external view returns (IStablecoin);
    function accepts(bytes32 zone, uint64 amount) external view returns (bool);
    function deposit(bytes32 zone, address wallet, uint64 amount) external;
}

/// @notice Mints and burns the stablecoin of one vault on the StateMesh chain.
contract Minter is Gateway {
    IPayments public immutable payments;
    IStablecoin public immutable token;

    constructor(address installer_, uint256 remoteChain_, Policy memory policy, IPayments payments_) Gateway(installer_, remoteChain_, policy) {
        payments = payments_;
        token = payments_.token();
        SafeERC20.forceApprove(token, address(payments_), type(uint256).max);
    }

    function withdraw(uint256 targetChain, address recipient, uint64 amount) external nonReentrant {
        SafeERC20.safeTransferFrom(token, msg.sender, address(this), amount);
        burn(targetChain, msg.sender, recipient, amount);
    }

    /// @notice Withdraws with an EIP-3009 signature. Its nonce is keccak256(target chain, recipient, salt), so a relay can change neither.
    function withdrawWithAuthorization(address sender, address recipient, uint64 amount, uint256 deadline, bytes32 salt, uint8 v, bytes32 r, bytes32 s)
        external
        nonReentrant
    {
        salt = keccak256(abi.encode(remoteChain, recipient, salt));
        token.receiveWithAuthorization(sender, address(this), amount, 0, deadline, salt, v, r, s);
        burn(remoteChain, sender, recipient, amount);
    }

    function burn(uint256 targetChain, address sender, address recipient, uint64 amount) private {
        send(targetChain, sender, recipient, amount, 0);
        require(sent <= received, MoreThanLocked());
        token.burn(amount);
    }

    /// @dev The wallet gets the tokens if the pot is unknown or closed. A try/catch would let a relay force that by withholding gas.
    function pay(Transfer calldata transfer) internal override {
        if (transfer.recipient != address(payments) && payments.accepts(transfer.zone, transfer.amount)) {
            token.mint(address(this), transfer.amount);
            payments.deposit(transfer.zone, transfer.recipient, transfer.amount);
        } else {
            token.mint(transfer.recipient, transfer.amount);
        }
    }

    function isBacked() internal view override returns (bool) {
        return token.totalSupply() == token.unbackedSupply() + received - sent;
    }
}
