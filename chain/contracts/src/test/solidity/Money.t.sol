// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {People} from "./People.sol";
import {StakingFixture} from "./StakingFixture.sol";

/// @notice Whatever people do in whatever order, the money is there, and the network has validators.
contract MoneyTest is StakingFixture {
    People private people;

    function setUp() public override {
        super.setUp();
        people = new People();
    }

    /// @dev Tells forge whom to call.
    function targetContracts() external view returns (address[] memory targets) {
        targets = new address[](1);
        targets[0] = address(people);
    }

    /// @dev Tells forge what to call.
    function targetSelectors() external view returns (Selectors[] memory targets) {
        bytes4[] memory selectors = new bytes4[](8);
        selectors[0] = People.createValidator.selector;
        selectors[1] = People.delegate.selector;
        selectors[2] = People.undelegate.selector;
        selectors[3] = People.withdraw.selector;
        selectors[4] = People.claim.selector;
        selectors[5] = People.changeCommission.selector;
        selectors[6] = People.sendFees.selector;
        selectors[7] = People.sealEpoch.selector;
        targets = new Selectors[](1);
        targets[0] = Selectors(address(people), selectors);
    }

    struct Selectors {
        address target;
        bytes4[] selectors;
    }

    /// @dev forge runs a separate campaign for each invariant, so one function checks both.
    function invariant_moneyAndWeightsAddUp() public view {
        checkMoney();
        checkWeights();
    }

    function checkMoney() private view {
        uint256 owed = staking.owedWei();
        uint256 counted = people.counted();
        atMost("owed of the balance", owed, address(staking).balance);
        atMost("people's of what is owed", counted, owed);
        atMost("lost by rounding", owed - counted, 2 * people.changes());
    }

    function checkWeights() private view {
        (uint32[] memory ids,, uint32[] memory weights) = staking.electedValidators();
        uint256 sum;
        for (uint256 i = 0; i < ids.length; i++) {
            atMost("least weight", 1, weights[i]);
            sum += weights[i];
        }
        atMost("one validator at least", 1, ids.length);
        atMost("all weights", sum, 2 ** 31 - 1);
    }

    /// @dev After each run everybody can get everything.
    function afterInvariant() external {
        uint256 successorsWei = people.takeEverything();
        atMost("left to nobody", staking.owedWei() - successorsWei, 2 * people.changes());
    }
}
