// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IStablecoin, Minter} from "../../main/solidity/Minter.sol";
import {Fixture, Gateway} from "./Fixture.sol";

/// @notice Both ends with transfers in any order, replays, and forgeries by two attesters.
contract SupplyTest is Fixture {
    struct Selectors {
        address target;
        bytes4[] selectors;
    }

    IStablecoin private coin;
    Minter private minter;
    mapping(Gateway target => Gateway.Transfer[]) private transfers;

    function setUp() public override {
        super.setUp();
        string memory folder = "../payments/src/main/resources/net/statemesh/payments/contract/";
        coin = IStablecoin(deploy(string.concat(folder, "Stablecoin.json"), abi.encode("Dollar", "USD", this, 0)));
        address payments = deploy(string.concat(folder, "Payments.json"), abi.encode(coin));
        minter = Minter(deploy(string.concat(ARTIFACTS, "Minter.json"), abi.encode(this, HOME, policy(0, 6, 4), payments)));
        (bool connected,) = address(coin).call(abi.encodeWithSignature("setBridge(address)", minter));
        require(connected);
        minter.connect(address(vault));
        vault.connect(address(minter));
        coin.approve(address(minter), type(uint256).max);
    }

    function targetContracts() external view returns (address[] memory list) {
        list = new address[](1);
        list[0] = address(this);
    }

    function targetSelectors() external view returns (Selectors[] memory list) {
        list = new Selectors[](1);
        list[0] = Selectors(address(this), new bytes4[](1));
        list[0].selectors[0] = this.act.selector;
    }

    function act(uint256 seed) external {
        seed = uint256(keccak256(abi.encode(seed, block.timestamp)));
        vm.warp(block.timestamp + between(seed >> 8, 1, 6 hours));
        uint64 amount = uint64(between(seed >> 32, 2, 700));
        Gateway target = (seed >> 64) % 2 == 0 ? Gateway(minter) : Gateway(vault);
        Gateway.Transfer[] storage list = transfers[target];
        Gateway.Transfer memory next = Gateway.Transfer(uint64(list.length), address(this), amount, 0);
        if (seed % 4 == 0) {
            if (address(target) == address(minter)) vault.deposit(HOME, address(this), amount, 0);
            else if (coin.balanceOf(address(this)) >= amount) minter.withdraw(HOME, address(this), amount);
            else return;
            list.push(next);
        } else if (seed % 4 == 1) {
            relay(target, next, amount % 2 == 0 ? 0x30 : 0xf0);
        } else if (list.length > 0) {
            relay(target, list[(seed >> 128) % list.length], QUORUM);
        }
    }

    function invariant_lockedIsMintedPlusInFlight() public view {
        equal("locked", token.balanceOf(address(vault)), (coin.totalSupply() + inFlight(minter) + inFlight(vault)) * 1e12);
        require(vault.status().backed && minter.status().backed);
    }

    function afterInvariant() public view {
        require(minter.received() > 0, "the history minted nothing");
    }

    function inFlight(Gateway target) private view returns (uint256 sum) {
        for (uint64 id = target.nextIncomplete(0); id < transfers[target].length; id = target.nextIncomplete(id + 1)) {
            sum += transfers[target][id].amount;
        }
    }

    function relay(Gateway target, Gateway.Transfer memory transfer, uint256 signers) private {
        try target.complete(transfer, sign(target, message(HOME, target.remote(), transfer), signers)) {} catch {}
    }
}
