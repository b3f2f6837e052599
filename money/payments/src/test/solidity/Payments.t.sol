// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {ERC3009} from "@openzeppelin/contracts/token/ERC20/extensions/draft-ERC3009.sol";
import {Exits} from "../../main/solidity/Exits.sol";
import {Roots} from "../../main/solidity/Roots.sol";
import {Fixture, Payments, Pots, Stablecoin} from "./Fixture.sol";

contract PaymentsTest is Fixture {
    address private constant CUSTOMER = address(0xc1);
    address private constant IDLE = address(0xc2);
    address private constant OPERATOR = address(0xa1);

    function setUp() public override {
        super.setUp();
        payments.deposit(zone, CUSTOMER, 3 * CAP);
        payments.deposit(zone, IDLE, CAP);
        pass(1 hours);
    }

    function testFuzz_claimsAreCumulativeAndOldRootsStayValid(uint32 first, uint32 more) public {
        uint64 total = uint64(first) + 1;
        settle(total);
        settle(total + more + 1);
        claim(total);
        claim(total + more + 1);
        equal("paid", coin.balanceOf(OPERATOR), total + more + 1);
        vm.expectPartialRevert(Exits.NothingDue.selector);
        claim(total);
    }

    function testFuzz_aProofOfAnotherShapeIsRejected(uint8 length, uint256 choices) public {
        bytes32[4] memory nodes = [settle(9), leaf(CUSTOMER, SPENT, 9), leaf(OPERATOR, EARNED, 9), 0];
        bytes32[] memory list = new bytes32[](length % 5);
        for (uint256 i = 0; i < list.length; i++) {
            list[i] = nodes[(choices >> (2 * i)) % 4];
        }
        if (list.length != 1 || list[0] != nodes[1]) vm.expectPartialRevert(Exits.InvalidProof.selector);
        payments.claim(zone, OPERATOR, 9, list);
    }

    function test_aLeafCountsOnlyForItsKindZoneAndChain() public {
        payments.post(other, settle(9), 1, 9, 0);
        pass(1 hours);
        bytes32[] memory list = proof(leaf(CUSTOMER, SPENT, 9));
        vm.expectPartialRevert(Exits.InvalidProof.selector);
        payments.claim(zone, CUSTOMER, 9, proof(leaf(OPERATOR, EARNED, 9)));
        vm.expectPartialRevert(Exits.InvalidProof.selector);
        payments.claim(other, OPERATOR, 9, list);
        vm.chainId(5);
        vm.expectPartialRevert(Exits.InvalidProof.selector);
        payments.claim(zone, OPERATOR, 9, list);
    }

    function test_postsAreLimited() public {
        vm.expectPartialRevert(Roots.MoreThanDeposited.selector);
        post(4 * CAP + 1);
        vm.expectPartialRevert(Roots.OverHourlyCap.selector);
        post(CAP + 1);
        vm.prank(OPERATOR);
        vm.expectPartialRevert(Pots.WrongSender.selector);
        post(1);
        post(CAP);
        vm.expectPartialRevert(Roots.PreviousRootPending.selector);
        post(CAP);
        vm.expectPartialRevert(Exits.InvalidProof.selector);
        claim(CAP);
        pass(1 hours);
        vm.expectPartialRevert(Roots.TotalsFell.selector);
        post(CAP - 1);
    }

    function test_theOwnerCanLowerTheCapAtOnceButNotRaiseIt() public {
        payments.setSettler(zone, address(this), 2 * CAP);
        vm.expectPartialRevert(Roots.OverHourlyCap.selector);
        post(CAP + 1);
        pass(14 days);
        payments.setSettler(zone, address(this), 9 * CAP);
        equal("raised", payments.capOf(zone), 2 * CAP);
        payments.setSettler(zone, address(this), 1);
        equal("lowered", payments.capOf(zone), 1);
    }

    function testFuzz_aDisputeFreezesOnlyThePendingRoot(bool upheld) public {
        settle(5);
        bytes32 root = post(9);
        coin.transfer(CUSTOMER, BOND);
        vm.prank(CUSTOMER);
        coin.approve(address(payments), BOND);
        vm.prank(CUSTOMER);
        payments.dispute(zone, root, "");
        pass(1 days);
        claim(5);
        vm.expectPartialRevert(Exits.InvalidProof.selector);
        claim(9);
        vm.prank(CUSTOMER);
        vm.expectPartialRevert(Pots.WrongSender.selector);
        payments.resolve(zone, root, true);

        payments.resolve(zone, root, upheld);
        equal("bond", coin.balanceOf(CUSTOMER), upheld ? BOND : 0);
        settle(10);
        if (upheld) vm.expectPartialRevert(Exits.InvalidProof.selector);
        claim(9);
    }

    function testFuzz_anExitIsExactWithProofsAndProportionalWithout(uint32 quarter, bool proven) public {
        uint64 spent = 4 * (uint64(quarter) + 1);
        settle(spent);
        vm.expectPartialRevert(Exits.StillSettling.selector);
        payments.close(zone);
        pass(14 days);
        payments.close(zone);
        Exits.Spending[] memory list = new Exits.Spending[](2);
        list[0] = list[1] = Exits.Spending(CUSTOMER, spent, proof(leaf(OPERATOR, EARNED, spent)));
        if (proven) payments.proveSpent(zone, list);
        vm.expectPartialRevert(Exits.ExitNotOpen.selector);
        payments.exit(zone, CUSTOMER);
        pass(7 days);
        payments.exit(zone, CUSTOMER);
        vm.expectPartialRevert(Exits.NotInProofPeriod.selector);
        payments.proveSpent(zone, list);
        payments.exit(zone, IDLE);
        claim(spent);
        equal("idle customer", coin.balanceOf(IDLE), proven ? CAP : CAP - spent / 4);
        equal("only the other pot is left", coin.balanceOf(address(payments)), CAP);
    }

    function test_aRelayCannotRedirectADeposit() public {
        address wallet = vm.addr(1);
        coin.transfer(wallet, 5);
        bytes32 hash = keccak256("ReceiveWithAuthorization(address from,address to,uint256 value,uint256 validAfter,uint256 validBefore,bytes32 nonce)");
        hash = keccak256(abi.encode(hash, wallet, payments, 5, 0, 1 days, keccak256(abi.encode(zone, 0))));
        (uint8 v, bytes32 r, bytes32 s) = vm.sign(1, typed("Dollar", address(coin), hash));
        vm.expectPartialRevert(ERC3009.ERC3009InvalidSignature.selector);
        payments.depositWithAuthorization(other, wallet, 5, 1 days, 0, v, r, s);
        payments.depositWithAuthorization(zone, wallet, 5, 1 days, 0, v, r, s);
    }

    function test_theInstallerCannotMintOrReplaceTheBridge() public {
        coin.setBridge(address(payments));
        vm.expectPartialRevert(Stablecoin.BridgeAlreadySet.selector);
        coin.setBridge(address(this));
        vm.expectPartialRevert(Stablecoin.OnlyBridge.selector);
        coin.mint(address(this), 1);
    }

    function post(uint64 total) private returns (bytes32 root) {
        root = pair(leaf(OPERATOR, EARNED, total), leaf(CUSTOMER, SPENT, total));
        payments.post(zone, root, uint40(block.timestamp), total, 0);
    }

    function settle(uint64 total) private returns (bytes32 root) {
        root = post(total);
        pass(1 hours);
    }

    function claim(uint64 total) private {
        payments.claim(zone, OPERATOR, total, proof(leaf(CUSTOMER, SPENT, total)));
    }
}
