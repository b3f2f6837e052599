// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {Fixture, Pots} from "./Fixture.sol";
import {Invariants} from "../Invariants.sol";

/// @notice The owner, the settler and the arbiter collude, charge and post arbitrary totals, and are also a customer and an operator. No
/// customer disputes. The limits are calculated from what the customers did. Only a withdrawal's minimum uses the contract's
/// allowance, which the other invariants bound.
/// forge-config: default.invariant.runs = 32
/// forge-config: default.invariant.depth = 150
contract CollusionTest is Fixture, Invariants {
    /// @param permitted the sum of the limit over time, in micro-dollars times seconds per hour
    /// @param exposed the highest limit that may still determine the allowance
    /// @param promised what the open request must pay at least
    struct Customer {
        address wallet;
        uint256 deposited;
        uint64 limit;
        uint256 permitted;
        uint64 exposed;
        uint256 limitSetAt;
        bool isLeaving;
        uint256 requestedAt;
        uint256 promised;
    }

    uint256 private constant CUSTOMERS = 3;
    uint64 private constant OTHER_ZONES_MONEY = 1e12;

    Customer[CUSTOMERS] private customers;
    Entry[] private posted;
    bytes32 private otherZone;
    uint256 private bonds;
    uint256 private brokenPromises;

    function setUp() public override {
        super.setUp();
        otherZone = payments.open("other", address(0xff), Pots.Terms(address(0xff), DISPUTE_WINDOW, BOND));
        payments.deposit(otherZone, vm.addr(1), OTHER_ZONES_MONEY);
        for (uint256 i = 0; i < CUSTOMERS; i++) {
            customers[i].wallet = vm.addr(i + 1);
        }
        setLimit(address(this), ALL / 2);
    }

    function act(uint256 seed) external override {
        seed = uint256(keccak256(abi.encode(seed, block.timestamp)));
        advance(between(seed >> 8, 1, (seed >> 40) % 8 == 0 ? 3 days : 1 hours));
        uint256 index = (seed >> 48) % CUSTOMERS;
        if (seed % 3 == 0) actAsCustomer(index, seed >> 64);
        else actAsZone(customers[index].wallet, seed >> 64);
    }

    function invariant_limit_noCustomerLosesMoreThanTheLimitForTheElapsedTime() public view {
        for (uint256 i = 0; i < CUSTOMERS; i++) {
            Customer storage customer = customers[i];
            uint256 withdrawn = coin.balanceOf(customer.wallet) - payments.accountOf(zone, customer.wallet).claimed;
            uint256 loss = Math.saturatingSub(customer.deposited, withdrawn + balanceOf(customer.wallet));
            atMost("loss", loss, customer.permitted / 1 hours);
        }
    }

    function invariant_window_unusedAllowanceStaysWithTheCustomer() public view {
        for (uint256 i = 0; i < CUSTOMERS; i++) {
            atMost("allowance", payments.allowanceOf(zone, customers[i].wallet), 36 * uint256(customers[i].exposed));
        }
    }

    function invariant_solvency_theContractHoldsExactlyWhatItOwes() public view {
        uint256 owed = OTHER_ZONES_MONEY + bonds + pool() + balanceOf(address(this));
        for (uint256 i = 0; i < CUSTOMERS; i++) {
            owed += balanceOf(customers[i].wallet);
        }
        equal("tokens", coin.balanceOf(address(payments)), owed);
        uint256 claimed = payments.accountOf(zone, address(this)).claimed;
        uint256 withdrawn = payments.accountOf(zone, address(this)).withdrawn;
        for (uint256 i = 0; i < CUSTOMERS; i++) {
            claimed += payments.accountOf(zone, customers[i].wallet).claimed;
            withdrawn += payments.accountOf(zone, customers[i].wallet).withdrawn;
        }
        equal("collected", payments.potOf(zone).collected, pool() + claimed);
        equal("withdrawn", payments.potOf(zone).withdrawn, withdrawn);
        equal("the other zone's balance", payments.accountOf(otherZone, customers[0].wallet).balance, OTHER_ZONES_MONEY);
    }

    function invariant_withdrawal_everyRequestIsPaidWithinADay() public view {
        equal("broken promises", brokenPromises, 0);
    }

    function actAsCustomer(uint256 index, uint256 seed) private {
        Customer storage customer = customers[index];
        uint64 amount = uint64(between(seed >> 8, 1, 1_000_000));
        uint256 action = seed % 6;
        if (action == 0) {
            payments.deposit(zone, customer.wallet, amount);
            customer.deposited += amount;
        } else if (action == 1) {
            coin.transfer(customer.wallet, amount);
            uint64 limit = customer.limitSetAt == 0 ? amount / 100 : customer.limit;
            payments.depositWithAuthorization(zone, customer.wallet, amount, limit, signDeposit(index + 1, amount, limit));
            customer.deposited += amount;
            if (customer.limitSetAt == 0) recordLimit(customer, limit);
        } else if (action < 4) {
            setLimit(customer.wallet, amount >> (4 + (seed >> 40) % 17));
            recordLimit(customer, amount >> (4 + (seed >> 40) % 17));
        } else if (!customer.isLeaving) {
            if (action == 5) amount = ALL;
            uint256 free = balanceOf(customer.wallet) - payments.allowanceOf(zone, customer.wallet);
            requestWithdrawal(customer.wallet, amount);
            (customer.isLeaving, customer.requestedAt, customer.promised) = (true, block.timestamp, Math.min(amount, free));
        }
    }

    function actAsZone(address victim, uint256 seed) private {
        uint256 action = seed % 16;
        uint64 amount = (seed >> 8) % 2 == 0 ? ALL : uint64(between(seed >> 16, 1, 3_000_000));
        address wallet = (seed >> 48) % 4 == 0 ? address(this) : victim;
        if (action < 3 || posted.length == 0) {
            Entry memory leaf = entry(wallet, [EARNED, HELD, REFUNDED][(seed >> 56) % 3], amount);
            if (attempt(address(payments), abi.encodeCall(payments.post, (zone, rootOf(leaf), 0)))) posted.push(leaf);
        } else if (action < 8) {
            charge(wallet, amount);
        } else if (action < 11) {
            redeemAll();
        } else if (action == 11) {
            payments.deposit(zone, address(this), amount % 1_000_000 + 1);
            if ((seed >> 56) % 2 == 0) requestWithdrawal(address(this), amount);
            attempt(address(payments), abi.encodeCall(payments.release, (zone, address(this), ALL)));
        } else if (action == 12) {
            impersonate(victim, amount, seed >> 56);
        } else if (action == 13) {
            payRequest(customers[(seed >> 56) % CUSTOMERS], true);
        } else if (action == 14) {
            abuseDisputes(seed >> 56);
        } else if ((seed >> 56) % 4 == 0) {
            payments.setSettler(zone, address(this), true);
        }
    }

    /// @dev The zone signs with a key of its own.
    function impersonate(address victim, uint64 amount, uint256 seed) private {
        (uint8 v, bytes32 r, bytes32 s) = vm.sign(0xbad, bytes32(seed));
        bytes memory signature = abi.encodePacked(r, s, v);
        attempt(address(payments), abi.encodeCall(payments.setLimit, (zone, victim, amount / 2, block.timestamp, signature)));
        attempt(address(payments), abi.encodeCall(payments.requestWithdrawal, (zone, victim, 0, block.timestamp, signature)));
    }

    function abuseDisputes(uint256 seed) private {
        bytes32 root = rootOf(posted[posted.length - 1]);
        if (attempt(address(payments), abi.encodeCall(payments.dispute, (zone, root, "")))) bonds += BOND;
        if (seed % 4 < 3 && attempt(address(payments), abi.encodeCall(payments.resolve, (zone, root, seed % 4 == 0)))) bonds -= BOND;
        if (attempt(address(payments), abi.encodeCall(payments.expireDispute, (zone, root)))) bonds -= BOND;
    }

    function redeemAll() private {
        for (uint256 i = 0; i < posted.length; i++) {
            attempt(address(payments), redemption(posted[i]));
        }
    }

    /// @dev Time stops a day after each request. The zone then takes what it can, and a stranger has the request paid.
    function advance(uint256 time) private {
        for (uint256 i = 0; i < CUSTOMERS; i++) {
            if (customers[i].isLeaving) time = Math.min(time, customers[i].requestedAt + 1 days - block.timestamp);
        }
        pass(time);
        for (uint256 i = 0; i < CUSTOMERS; i++) {
            Customer storage customer = customers[i];
            customer.permitted += customer.limit * time;
            if (block.timestamp >= customer.limitSetAt + 1 days) customer.exposed = customer.limit;
        }
        for (uint256 i = 0; i < CUSTOMERS; i++) {
            if (!customers[i].isLeaving || block.timestamp < customers[i].requestedAt + 1 days) continue;
            charge(customers[i].wallet, ALL);
            payRequest(customers[i], false);
        }
    }

    function payRequest(Customer storage customer, bool isEarly) private {
        if (!customer.isLeaving) return;
        uint256 before = coin.balanceOf(customer.wallet);
        if (isEarly) {
            attempt(address(payments), abi.encodeCall(payments.release, (zone, customer.wallet, ALL)));
        } else {
            vm.prank(address(0x57));
            attempt(address(payments), abi.encodeCall(payments.withdraw, (zone, customer.wallet)));
        }
        if (coin.balanceOf(customer.wallet) - before < customer.promised) brokenPromises++;
        customer.isLeaving = false;
    }

    function recordLimit(Customer storage customer, uint64 limit) private {
        (customer.limit, customer.limitSetAt) = (limit, block.timestamp);
        if (limit > customer.exposed) customer.exposed = limit;
    }
}
