// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {ReentrancyGuardTransient} from "@openzeppelin/contracts/utils/ReentrancyGuardTransient.sol";
import {ECDSA} from "@openzeppelin/contracts/utils/cryptography/ECDSA.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {SafeCast} from "@openzeppelin/contracts/utils/math/SafeCast.sol";
import {Governed} from "./Governed.sol";
import {Ranking} from "./Ranking.sol";
import {DEACTIVATION_EPOCHS, Voter, stakingV2} from "./StakingStorage.sol";
import {Delegation, SignerUse, Validator, WHOLE_BASIS_POINTS, Withdrawal} from "./StakingTypes.sol";

/// @notice Lets owners and delegators create validators, stake, withdraw and claim rewards.
abstract contract Stakes is Governed, ReentrancyGuardTransient {
    using Ranking for Ranking.Ranked;

    /// @dev The fixed-point precision of rewardPerStake, so that small rewards on large stakes are not rounded away.
    uint256 internal constant REWARD_SHIFT = 128;
    /// @dev Undelegated stake stays slashable for the rest of its epoch and the whole next one.
    uint64 private constant WITHDRAWAL_EPOCHS = 2;

    /// @notice The running epoch; the first is 1.
    uint64 public currentEpoch;
    /// @notice The number of validators ever created. Ids start at 1.
    uint32 public validatorCount;
    /// @notice The number of withdrawals ever requested. Requests start at 1.
    uint256 public withdrawalCount;
    /// @notice The wei owed as stakes, withdrawals and unclaimed rewards. The rest of the balance is the running epoch's reward.
    uint256 public owedWei;

    mapping(uint32 id => Validator) internal validators;
    /// @notice A key only ever signs for one validator, so that a proof of double signing is unambiguous.
    mapping(address signer => SignerUse) public signers;
    /// @notice Pending withdrawals.
    mapping(uint256 request => Withdrawal) public withdrawals;

    mapping(uint32 id => mapping(address owner => Delegation)) internal delegations;
    /// @dev For each epoch in which stake was added, the rewardPerStake from which that stake earns.
    mapping(uint32 id => mapping(uint64 epoch => uint256)) internal rewardPerStakeAfter;
    /// @dev The electable validators.
    Ranking.Ranked internal ranked;

    event ValidatorCreated(uint32 indexed id, address indexed owner, address signer);
    /// @notice The new key signs from the next epoch on.
    event SignerChanged(uint32 indexed id, address signer);
    /// @notice The new commission applies from this epoch on.
    event CommissionChanged(uint32 indexed id, uint16 basisPoints, uint64 epoch);
    event Delegated(uint32 indexed id, address indexed owner, uint256 amount);
    /// @notice The stake can be withdrawn from this Unix time on.
    event Undelegated(uint32 indexed id, address indexed owner, uint256 indexed request, uint256 amount, uint64 time);
    /// @notice Stake was paid out, less the part burned for double signing.
    event Withdrawn(uint256 indexed request, address indexed owner, uint256 paid, uint256 burned);
    event RewardsClaimed(uint32 indexed id, address indexed owner, uint256 amount);
    /// @notice A deactivated validator can be elected again.
    event ValidatorReactivated(uint32 indexed id);

    error UnknownValidator(uint32 id);
    /// @notice The validator was permanently slashed for double signing.
    error ValidatorEnded(uint32 id);
    /// @notice The owner has removed all self-stake, or the validator was deactivated. A delegator cannot restore it.
    error ValidatorLeft(uint32 id);
    /// @notice Only the validator's owner may do this.
    error OnlyOwner(uint32 id, address caller);
    /// @notice The signer is zero, or belongs to another validator.
    error SignerTaken(address signer, uint32 id);
    /// @notice The owner's stake would be below the minimum.
    error SelfStakeTooLow(uint256 selfStake, uint256 minimum);
    /// @notice Delegations would exceed the cap that the owner's stake allows.
    error TooMuchDelegated(uint256 delegated, uint256 maximum);
    error CommissionTooHigh(uint16 basisPoints, uint16 maximum);
    error ZeroAmount();
    /// @notice The caller has no rewards from this validator. Rewards are credited when an epoch ends.
    error NothingToClaim(uint32 id, address owner);
    error MoreThanStaked(uint256 amount, uint256 staked);
    /// @notice The caller has no pending withdrawal with this number.
    error UnknownWithdrawal(uint256 request, address caller);
    /// @notice The withdrawal is locked until this Unix time.
    error TooEarly(uint256 request, uint64 time);
    /// @notice The recipient rejected the transfer.
    error Refused(address to);
    /// @notice The signer's key has not signed its consent to this owner.
    error NoProofOfPossession(address signer, address owner);
    /// @notice The stake still votes, or has voted too recently.
    error StillSlashable(uint256 request);
    /// @notice Only a deactivated validator can be reactivated.
    error NotDeactivated(uint32 id);

    /// @notice Creates a validator that the caller owns, electable from the next epoch on. The value is the self-stake.
    /// @param signer the key that signs the validator's events; it can never sign for another validator
    /// @param proof the signer's EIP-191 signature of keccak256(abi.encode(chain id, this contract, owner))
    function createValidator(address signer, bytes memory proof) public payable returns (uint32 id) {
        id = ++validatorCount;
        validators[id].owner = msg.sender;
        _setSigner(id, signer, proof);
        emit ValidatorCreated(id, msg.sender, signer);
        _add(id, msg.sender, msg.value);
        _checkLimits(id, validators[id]);
    }

    /// @notice Creates a validator whose owner is its signer, and therefore needs no proof.
    function createValidator(address signer) external payable returns (uint32 id) {
        return createValidator(signer, "");
    }

    /// @notice Changes the signer from the next epoch on. The proof is as in createValidator.
    function changeSigner(uint32 id, address signer, bytes memory proof) public {
        _checkOwner(id);
        _setSigner(id, signer, proof);
        emit SignerChanged(id, signer);
    }

    /// @notice Makes the owner the signer, which needs no proof.
    function changeSigner(uint32 id, address signer) external {
        changeSigner(id, signer, "");
    }

    /// @notice Makes a deactivated validator electable again. It returns like a new one.
    function reactivate(uint32 id) external {
        Validator storage validator = _checkOwner(id);
        Voter storage voter = stakingV2().voters[id];
        if (voter.silentEpochs < DEACTIVATION_EPOCHS) revert NotDeactivated(id);
        voter.silentEpochs = 0;
        _checkLimits(id, validator);
        _rank(id, validator);
        emit ValidatorReactivated(id);
    }

    /// @notice Changes the commission from the epoch after next, so that delegators have a full epoch to leave.
    function changeCommission(uint32 id, uint16 basisPoints) external {
        Validator storage validator = _checkOwner(id);
        if (basisPoints > settings.maxCommissionBasisPoints) {
            revert CommissionTooHigh(basisPoints, settings.maxCommissionBasisPoints);
        }
        validator.commissionBasisPoints = _commission(validator, currentEpoch);
        validator.nextCommissionBasisPoints = basisPoints;
        validator.nextCommissionEpoch = currentEpoch + 2;
        emit CommissionChanged(id, basisPoints, currentEpoch + 2);
    }

    /// @notice Stakes the value on a validator; it earns from the next epoch on.
    function delegate(uint32 id) external payable {
        Validator storage validator = _validator(id);
        if (validator.slashedAt != 0) revert ValidatorEnded(id);
        bool byOwner = msg.sender == validator.owner;
        bool joins = !ranked.contains(id);
        if (joins && !byOwner) revert ValidatorLeft(id);
        _add(id, msg.sender, msg.value);
        if (joins || !byOwner) _checkLimits(id, validator);
    }

    /// @notice Starts a withdrawal. The stake stops earning immediately, and remains slashable during the withdrawal delay.
    /// @return request the number to pass to withdraw
    function undelegate(uint32 id, uint256 amount) external returns (uint256 request) {
        if (amount == 0) revert ZeroAmount();
        Validator storage validator = _validator(id);
        Delegation storage own = _settle(id, msg.sender);
        uint256 staked = uint256(own.stake) + own.freshStake;
        if (amount > staked) revert MoreThanStaked(amount, staked);
        uint128 fresh = uint128(Math.min(own.freshStake, amount));
        own.freshStake -= fresh;
        own.stake -= uint128(amount) - fresh;
        if (fresh != 0) validator.freshStake -= fresh;
        validator.stake -= uint128(amount);
        _rank(id, validator);
        if (msg.sender == validator.owner && amount != staked && validator.slashedAt == 0) _checkLimits(id, validator);
        request = ++withdrawalCount;
        uint64 time = uint64(block.timestamp) + settings.withdrawalDelaySeconds;
        withdrawals[request] = Withdrawal(msg.sender, id, time, amount);
        stakingV2().undelegatedIn[request] = currentEpoch;
        emit Undelegated(id, msg.sender, request, amount, time);
    }

    /// @notice Pays out undelegated stake. If the validator was slashed during the delay, a share is burned.
    function withdraw(uint256 request) external nonReentrant {
        Withdrawal memory leaving = withdrawals[request];
        if (leaving.owner != msg.sender) revert UnknownWithdrawal(request, msg.sender);
        if (block.timestamp < leaving.time) revert TooEarly(request, leaving.time);
        if (isHeld(request)) revert StillSlashable(request);
        bool isLiable = _isLiable(request, leaving);
        delete withdrawals[request];
        delete stakingV2().undelegatedIn[request];
        owedWei -= leaving.amount;
        Validator storage validator = validators[leaving.id];
        // Round up, so that tiny withdrawals cannot avoid the penalty.
        uint256 burned = isLiable ? Math.ceilDiv(leaving.amount * validator.slashedBasisPoints, WHOLE_BASIS_POINTS) : 0;
        emit Withdrawn(request, msg.sender, leaving.amount - burned, burned);
        // Burn the penalty, so that no account profits from a slashing.
        _pay(address(0), burned);
        _pay(msg.sender, leaving.amount - burned);
    }

    /// @notice Pays the caller's rewards from a validator.
    function claimRewards(uint32 id) external nonReentrant returns (uint256 amount) {
        _validator(id);
        Delegation storage own = _settle(id, msg.sender);
        amount = own.rewards;
        if (amount == 0) revert NothingToClaim(id, msg.sender);
        own.rewards = 0;
        owedWei -= amount;
        emit RewardsClaimed(id, msg.sender, amount);
        _pay(msg.sender, amount);
    }

    function validatorInfo(uint32 id) external view returns (Validator memory) {
        return _validator(id);
    }

    /// @notice Returns an account's stake and unclaimed rewards with a validator, in wei.
    function delegationOf(uint32 id, address owner) external view returns (uint256 staked, uint256 rewards) {
        Delegation storage own = delegations[id][owner];
        return (uint256(own.stake) + own.freshStake, own.rewards + _earned(id, own));
    }

    /// @notice The open withdrawals of an account among `most` requests, starting at `from`.
    function withdrawalsOf(address owner, uint256 from, uint256 most) external view returns (uint256[] memory requests) {
        requests = new uint256[](most);
        uint256 count;
        for (uint256 request = from; request < from + most; request++) {
            if (withdrawals[request].owner == owner) requests[count++] = request;
        }
        assembly ("memory-safe") {
            mstore(requests, count)
        }
    }

    /// @notice Returns whether a withdrawal must wait for more epochs, regardless of its time.
    function isHeld(uint256 request) public view returns (bool) {
        uint32 id = withdrawals[request].id;
        return validators[id].slashedAt == 0 && _isHeldIn(currentEpoch, request, id);
    }

    function _epoch() internal view override returns (uint64) {
        return currentEpoch;
    }

    /// @dev Requests from version 1 have no epoch. Their stake stopped voting before the upgrade.
    function _isHeldIn(uint64 epoch, uint256 request, uint32 id) private view returns (bool) {
        uint64 requested = stakingV2().undelegatedIn[request];
        uint64 unbacked = stakingV2().voters[id].unbackedSince;
        return requested != 0 && (epoch < requested + WITHDRAWAL_EPOCHS || (unbacked != 0 && requested >= unbacked));
    }

    /// @dev Stake is slashed unless it could have been withdrawn when the offence was proven. Slashing freezes Voter.unbackedSince.
    function _isLiable(uint256 request, Withdrawal memory leaving) private view returns (bool) {
        uint64 slashedAt = validators[leaving.id].slashedAt;
        return slashedAt != 0 && (leaving.time > slashedAt || _isHeldIn(stakingV2().voters[leaving.id].slashedEpoch, request, leaving.id));
    }

    function _commission(Validator storage validator, uint64 epoch) internal view returns (uint16) {
        return epoch < validator.nextCommissionEpoch
            ? validator.commissionBasisPoints
            : validator.nextCommissionBasisPoints;
    }

    /// @dev Releases the old key if it was replaced before it could sign.
    function _setSigner(uint32 id, address signer, bytes memory proof) private {
        uint32 taken = signers[signer].id;
        if (signer == address(0) || (taken != 0 && taken != id)) revert SignerTaken(signer, taken);
        if (signer != msg.sender && signer != _prover(proof)) revert NoProofOfPossession(signer, msg.sender);
        Validator storage validator = validators[id];
        if (signers[validator.signer].epoch == currentEpoch) delete signers[validator.signer];
        if (signers[signer].id == 0) signers[signer] = SignerUse(id, currentEpoch);
        validator.signer = signer;
    }

    /// @return signer zero if the proof is malformed
    function _prover(bytes memory proof) private view returns (address signer) {
        bytes32 consent = keccak256(abi.encode(block.chainid, this, msg.sender));
        (signer,,) = ECDSA.tryRecover(keccak256(abi.encodePacked("\x19Ethereum Signed Message:\n32", consent)), proof);
    }

    function _add(uint32 id, address owner, uint256 amount) private {
        if (amount == 0) revert ZeroAmount();
        Validator storage validator = validators[id];
        Delegation storage own = _settle(id, owner);
        uint64 epoch = currentEpoch;
        if (validator.freshEpoch != epoch) {
            (validator.freshEpoch, validator.freshStake) = (epoch, 0);
            rewardPerStakeAfter[id][epoch] = validator.rewardPerStake;
        }
        uint128 added = SafeCast.toUint128(amount);
        own.freshEpoch = epoch;
        own.freshStake += added;
        validator.freshStake += added;
        validator.stake += added;
        owedWei += amount;
        _rank(id, validator);
        emit Delegated(id, owner, amount);
    }

    /// @dev Updates the validator's rank. Without self-stake it cannot be elected.
    function _rank(uint32 id, Validator storage validator) private {
        if (validator.slashedAt != 0 || stakingV2().voters[id].silentEpochs >= DEACTIVATION_EPOCHS) return;
        if (_selfStake(id, validator) == 0) ranked.remove(id);
        else ranked.set(id, validator.stake);
    }

    /// @dev A full withdrawal skips this check, because limits must never lock stake in.
    function _checkLimits(uint32 id, Validator storage validator) private view {
        uint256 selfStake = _selfStake(id, validator);
        if (selfStake < settings.minSelfStake) revert SelfStakeTooLow(selfStake, settings.minSelfStake);
        uint256 most = selfStake * settings.maxDelegationFactor;
        if (validator.stake - selfStake > most) revert TooMuchDelegated(validator.stake - selfStake, most);
    }

    function _selfStake(uint32 id, Validator storage validator) private view returns (uint256) {
        Delegation storage own = delegations[id][validator.owner];
        return uint256(own.stake) + own.freshStake;
    }

    /// @dev Accrues rewards, and activates stake that was added in earlier epochs.
    function _settle(uint32 id, address owner) internal returns (Delegation storage own) {
        own = delegations[id][owner];
        own.rewards += SafeCast.toUint128(_earned(id, own));
        own.rewardPerStake = validators[id].rewardPerStake;
        if (own.freshStake != 0 && own.freshEpoch != currentEpoch) {
            own.stake += own.freshStake;
            own.freshStake = 0;
        }
    }

    /// @dev Returns the rewards since the last settlement.
    function _earned(uint32 id, Delegation storage own) private view returns (uint256 earned) {
        uint256 latest = validators[id].rewardPerStake;
        earned = own.stake * (latest - own.rewardPerStake) >> REWARD_SHIFT;
        if (own.freshStake != 0 && own.freshEpoch != currentEpoch) {
            earned += own.freshStake * (latest - rewardPerStakeAfter[id][own.freshEpoch]) >> REWARD_SHIFT;
        }
    }

    function _validator(uint32 id) private view returns (Validator storage validator) {
        validator = validators[id];
        if (validator.owner == address(0)) revert UnknownValidator(id);
    }

    function _checkOwner(uint32 id) private view returns (Validator storage validator) {
        validator = _validator(id);
        if (msg.sender != validator.owner) revert OnlyOwner(id, msg.sender);
        if (validator.slashedAt != 0) revert ValidatorEnded(id);
    }

    function _pay(address to, uint256 amount) private {
        if (amount == 0) return;
        (bool taken,) = to.call{value: amount}("");
        if (!taken) revert Refused(to);
    }
}
