// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {ERC20} from "@openzeppelin/contracts/token/ERC20/ERC20.sol";
import {ERC20Permit} from "@openzeppelin/contracts/token/ERC20/extensions/ERC20Permit.sol";
import {ERC3009} from "@openzeppelin/contracts/token/ERC20/extensions/draft-ERC3009.sol";

/// @notice A dollar token with six decimals. After deployment only its bridge can mint, and nobody can freeze or upgrade it.
contract Stablecoin is ERC20Permit, ERC3009 {
    /// @notice The account that may name the bridge, once.
    address public immutable installer;
    /// @notice The supply that no vault backs. It is zero except on development chains.
    uint256 public immutable unbackedSupply;
    address public bridge;

    event BridgeSet(address bridge);

    error OnlyInstaller(address installer);
    error BridgeAlreadySet(address bridge);
    error NotAContract(address account);
    error OnlyBridge(address bridge);

    constructor(string memory name_, string memory symbol_, address installer_, uint256 unbackedSupply_) ERC20(name_, symbol_) ERC20Permit(name_) {
        installer = installer_;
        unbackedSupply = unbackedSupply_;
        _mint(installer_, unbackedSupply_);
    }

    function decimals() public pure override returns (uint8) {
        return 6;
    }

    function setBridge(address bridge_) external {
        require(msg.sender == installer, OnlyInstaller(installer));
        require(bridge == address(0), BridgeAlreadySet(bridge));
        require(bridge_.code.length > 0, NotAContract(bridge_));
        bridge = bridge_;
        emit BridgeSet(bridge_);
    }

    function mint(address to, uint256 amount) external {
        require(msg.sender == bridge, OnlyBridge(bridge));
        _mint(to, amount);
    }

    /// @notice Burns tokens that the bridge itself holds.
    function burn(uint256 amount) external {
        require(msg.sender == bridge, OnlyBridge(bridge));
        _burn(msg.sender, amount);
    }
}
