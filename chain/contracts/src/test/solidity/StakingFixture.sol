// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Staking} from "../../main/solidity/Staking.sol";
import {Performance, Settings} from "../../main/solidity/StakingTypes.sol";
import {Test} from "./Test.sol";

struct Founder {
    address owner;
    address signer;
    uint256 stake;
}

/// @notice The part of version 1 that only genesis uses.
interface Genesis {
    error AlreadyInitialized();
    error NoFounders();
    error FounderWithoutOwner(uint256 index);
    error WrongValue(uint256 value, uint256 stakes);

    function initialize(Settings calldata first, Founder[] calldata founders) external payable;
}

/// @notice A network that was upgraded right after genesis, with two founders with 3000 and 1000 coins.
abstract contract StakingFixture is Test {
    Staking internal constant staking = Staking(address(uint160(uint56(bytes7("Staking")))));
    address internal constant SYSTEM = 0xffffFFFfFFffffffffffffffFfFFFfffFFFfFFfE;
    uint64 internal constant DELAY = 7 days;
    uint32 internal constant BLOCKS = 100;

    address internal constant governor = address(0x60);
    address internal constant ann = address(0xa1);
    address internal constant bob = address(0xb0);
    address internal constant carl = address(0xc0);

    function setUp() public virtual {
        vm.warp(1_700_000_000);
        Founder[] memory founders = new Founder[](2);
        founders[0] = Founder(ann, vm.addr(0x51), 3000 ether);
        founders[1] = Founder(bob, vm.addr(0x52), 1000 ether);
        begin(rules(), founders);
    }

    function rules() internal pure returns (Settings memory) {
        return Settings(governor, 100 ether, 10, 15, 3000, 1000, DELAY);
    }

    function begin(Settings memory settings, Founder[] memory founders) internal {
        install(address(staking), "v1/Staking");
        uint256 stakes;
        for (uint256 i = 0; i < founders.length; i++) {
            stakes += founders[i].stake;
        }
        vm.deal(SYSTEM, stakes);
        vm.prank(SYSTEM);
        Genesis(address(staking)).initialize{value: stakes}(settings, founders);
        install(address(staking), "v2/Staking");
        vm.prank(SYSTEM);
        staking.migrate();
    }

    /// @notice Ends enough epochs for the weights to follow the stakes of these tests.
    function settle() internal {
        for (uint256 i = 0; i < 12; i++) {
            seal(0);
        }
    }

    function govern(Settings memory next) internal {
        vm.prank(governor);
        staking.changeSettings(next);
        vm.warp(block.timestamp + 2 * DELAY);
        settle();
    }

    function possession(address owner, uint256 signerKey) internal view returns (bytes memory) {
        bytes32 consent = keccak256(abi.encode(block.chainid, staking, owner));
        (uint8 v, bytes32 r, bytes32 s) = vm.sign(signerKey, keccak256(abi.encodePacked("\x19Ethereum Signed Message:\n32", consent)));
        return abi.encodePacked(r, s, v);
    }

    function changeSigner(address who, uint32 id, uint256 signerKey) internal {
        vm.prank(who);
        staking.changeSigner(id, vm.addr(signerKey), possession(who, signerKey));
    }

    /// @notice Ends the epoch with this reward; everybody elected took part in each block.
    function seal(uint256 reward) internal {
        (uint32[] memory ids,,) = staking.electedValidators();
        Performance[] memory performances = new Performance[](ids.length);
        for (uint256 i = 0; i < ids.length; i++) {
            performances[i] = Performance(ids[i], BLOCKS, false);
        }
        seal(reward, performances);
    }

    function seal(uint256 reward, Performance[] memory performances) internal {
        uint64 epoch = staking.currentEpoch();
        vm.deal(SYSTEM, reward);
        vm.prank(SYSTEM);
        staking.sealEpoch{value: reward}(epoch, BLOCKS, performances);
    }

    /// @notice Ends the epoch; only this validator took part, and gets everything.
    function sealFor(uint32 id, uint256 reward) internal {
        Performance[] memory performances = new Performance[](1);
        performances[0] = Performance(id, BLOCKS, false);
        seal(reward, performances);
    }

    /// @notice Ends the epoch after this one validator was seen to sign twice.
    function sealWithCulprit(uint32 id) internal {
        Performance[] memory performances = new Performance[](1);
        performances[0] = Performance(id, BLOCKS, true);
        seal(0, performances);
    }

    function delegate(address who, uint32 id, uint256 amount) internal {
        vm.deal(who, who.balance + amount);
        vm.prank(who);
        staking.delegate{value: amount}(id);
    }

    function undelegate(address who, uint32 id, uint256 amount) internal returns (uint256 request) {
        vm.prank(who);
        return staking.undelegate(id, amount);
    }

    function create(address who, uint256 signerKey, uint256 amount) internal returns (uint32 id) {
        vm.deal(who, who.balance + amount);
        vm.prank(who);
        return staking.createValidator{value: amount}(vm.addr(signerKey), possession(who, signerKey));
    }

    /// @notice Wei that reach somebody who withdraws.
    function withdrawn(address who, uint256 request) internal returns (uint256) {
        uint256 before = who.balance;
        vm.prank(who);
        staking.withdraw(request);
        return who.balance - before;
    }

    function rewardsOf(address who, uint32 id) internal view returns (uint256 rewards) {
        (, rewards) = staking.delegationOf(id, who);
    }

    function stakeOf(address who, uint32 id) internal view returns (uint256 staked) {
        (staked,) = staking.delegationOf(id, who);
    }

    function isElected(uint32 id) internal view returns (bool) {
        (uint32[] memory ids,,) = staking.electedValidators();
        for (uint256 i = 0; i < ids.length; i++) {
            if (ids[i] == id) return true;
        }
        return false;
    }
}
