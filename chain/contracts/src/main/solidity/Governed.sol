// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {ScheduledSettings, stakingV2} from "./StakingStorage.sol";
import {Settings, WHOLE_BASIS_POINTS} from "./StakingTypes.sol";

/// @notice The staking settings, their bounds, and the governor that may change them.
abstract contract Governed {
    uint256 private constant MIN_SELF_STAKE = 1 ether;
    uint256 private constant MAX_SELF_STAKE = 10_000_000 ether;
    /// @dev The cost of sealing an epoch grows with this number.
    uint256 private constant MAX_VALIDATORS = 200;
    uint256 private constant MAX_DELEGATION_FACTOR = 100;
    uint256 private constant MAX_COMMISSION_BASIS_POINTS = 5000;
    uint256 private constant MIN_SLASH_BASIS_POINTS = 100;
    uint256 private constant MAX_WITHDRAWAL_DELAY_SECONDS = 60 days;
    /// @dev The smallest set that tolerates a faulty validator.
    uint256 private constant MIN_VALIDATORS = 4;
    /// @dev The timelock also counts epochs, because time passes during a halt, when stakers cannot react.
    uint64 private constant TIMELOCK_EPOCHS = 12;

    Settings public settings;
    /// @notice The account that may accept governance.
    address public offeredGovernor;
    /// @notice The delay at genesis, and its lower bound. A double signer must not withdraw before the proof arrives.
    uint64 public minWithdrawalDelaySeconds;

    /// @notice New settings took effect.
    event SettingsChanged(Settings settings);
    /// @notice New settings take effect when both the Unix time and the epoch are reached.
    event SettingsScheduled(Settings settings, uint64 time, uint64 epoch);
    event SettingsCancelled();
    event GovernanceOffered(address indexed to);
    /// @notice The node ends the epoch with the block that emits this event.
    event EpochSealRequested();

    /// @notice Only the governor may do this.
    error OnlyGovernor(address caller);
    /// @notice Governance was not offered to the caller.
    error GovernanceNotOffered(address caller);
    /// @notice A new governor must accept: use offerGovernance.
    error GovernorMustAccept(address governor);
    /// @notice A setting must be between least and most.
    error SettingOutOfBounds(string setting, uint256 value, uint256 least, uint256 most);
    /// @notice The governor can end an epoch early again from this epoch on.
    error SealRequestedTooSoon(uint64 nextEpoch);

    modifier onlyGovernor() {
        if (msg.sender != settings.governor) revert OnlyGovernor(msg.sender);
        _;
    }

    /// @notice Schedules new settings, replacing any scheduled ones. They wait for twice the withdrawal delay, so that stakers can leave first.
    /// A new minimum or cap applies only to later stake changes.
    function changeSettings(Settings calldata next) external onlyGovernor {
        if (next.governor != settings.governor) revert GovernorMustAccept(next.governor);
        _checkBounds(next);
        uint64 time = uint64(block.timestamp) + 2 * settings.withdrawalDelaySeconds;
        uint64 epoch = _epoch() + TIMELOCK_EPOCHS;
        stakingV2().scheduled = ScheduledSettings(time, epoch, next);
        emit SettingsScheduled(next, time, epoch);
    }

    function cancelSettings() external onlyGovernor {
        delete stakingV2().scheduled;
        emit SettingsCancelled();
    }

    /// @notice Returns the settings that await the timelock.
    function scheduledSettings() external view returns (ScheduledSettings memory) {
        return stakingV2().scheduled;
    }

    /// @notice Offers governance. The governor stays until the offer is accepted, so a mistyped address is harmless.
    function offerGovernance(address to) external onlyGovernor {
        offeredGovernor = to;
        emit GovernanceOffered(to);
    }

    /// @notice Accepts an offer of governance.
    function acceptGovernance() external {
        if (msg.sender != offeredGovernor) revert GovernanceNotOffered(msg.sender);
        offeredGovernor = address(0);
        settings.governor = msg.sender;
        emit SettingsChanged(settings);
    }

    /// @notice Asks the node to end the epoch now.
    /// @dev It is rate-limited, because a series of short epochs would defeat every limit that is counted in epochs.
    function requestSeal() external onlyGovernor {
        uint64 next = stakingV2().nextSealRequestEpoch;
        if (_epoch() < next) revert SealRequestedTooSoon(next);
        stakingV2().nextSealRequestEpoch = _epoch() + TIMELOCK_EPOCHS;
        emit EpochSealRequested();
    }

    function _epoch() internal view virtual returns (uint64);

    function _applyScheduledSettings() internal {
        ScheduledSettings storage scheduled = stakingV2().scheduled;
        if (scheduled.time == 0 || block.timestamp < scheduled.time || _epoch() < scheduled.epoch) return;
        // Governance may have been transferred in the meantime.
        scheduled.settings.governor = settings.governor;
        settings = scheduled.settings;
        delete stakingV2().scheduled;
        emit SettingsChanged(settings);
    }

    function _checkBounds(Settings calldata next) private view {
        _check("minSelfStake", next.minSelfStake, MIN_SELF_STAKE, MAX_SELF_STAKE);
        _check("maxValidators", next.maxValidators, Math.min(MIN_VALIDATORS, settings.maxValidators), MAX_VALIDATORS);
        _check("maxDelegationFactor", next.maxDelegationFactor, 0, MAX_DELEGATION_FACTOR);
        _check("maxCommissionBasisPoints", next.maxCommissionBasisPoints, 0, MAX_COMMISSION_BASIS_POINTS);
        _check("slashBasisPoints", next.slashBasisPoints, MIN_SLASH_BASIS_POINTS, WHOLE_BASIS_POINTS);
        _check("withdrawalDelaySeconds", next.withdrawalDelaySeconds, minWithdrawalDelaySeconds, MAX_WITHDRAWAL_DELAY_SECONDS);
    }

    function _check(string memory setting, uint256 value, uint256 least, uint256 most) private pure {
        if (value < least || value > most) revert SettingOutOfBounds(setting, value, least, most);
    }
}
