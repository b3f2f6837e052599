// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

/// @notice A token that behaves like USDT: it returns nothing, has a fee and a blacklist, and rejects a change of a nonzero allowance.
contract QuirkyToken {
    uint8 public immutable decimals;
    uint256 private feePercent;
    address private blacklisted;
    mapping(address => uint256) public balanceOf;
    mapping(address => mapping(address => uint256)) public allowance;

    error Blacklisted();

    constructor(uint8 decimals_, address holder) {
        decimals = decimals_;
        balanceOf[holder] = 1e9 * 10 ** decimals_;
    }

    function configure(uint256 feePercent_, address blacklisted_) external {
        feePercent = feePercent_;
        blacklisted = blacklisted_;
    }

    function seize(address account, uint256 amount) external {
        balanceOf[account] -= amount;
    }

    function approve(address spender, uint256 amount) external {
        require(amount == 0 || allowance[msg.sender][spender] == 0);
        allowance[msg.sender][spender] = amount;
    }

    function transfer(address to, uint256 amount) external {
        move(msg.sender, to, amount);
    }

    function transferFrom(address from, address to, uint256 amount) external {
        allowance[from][msg.sender] -= amount;
        move(from, to, amount);
    }

    function move(address from, address to, uint256 amount) private {
        require(from != blacklisted && to != blacklisted, Blacklisted());
        balanceOf[from] -= amount;
        balanceOf[to] += amount - amount * feePercent / 100;
    }
}
