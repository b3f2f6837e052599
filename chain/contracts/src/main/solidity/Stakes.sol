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

/// @notice What people do with their stakes and rewards.
abstract contract Stakes is Governed, ReentrancyGuardTransient {
    using Ranking for Ranking.Ranked;

    /// @dev So that a wei of reward for a large stake is not lost.
    uint256 internal constant REWARD_SHIFT = 128;
    /// @dev Undelegated stake stays slashable for the rest of its epoch and the whole next one.
    uint64 private constant WITHDRAWAL_EPOCHS = 2;

    /// @notice The running epoch; the first is 1.
    uint64 public currentEpoch;
    /// @notice How many validators were ever created; ids count from 1.
    uint32 public validatorCount;
    /// @notice How many withdrawals were ever asked for; requests count from 1.
    uint256 public withdrawalCount;
    /// @notice Wei that belong to somebody: stakes, withdrawals and rewards to claim. The rest of the balance is the reward of the running epoch.
    uint256 public owedWei;

    mapping(uint32 id => Validator) internal validators;
    /// @notice The one validator that a key ever signs for, so that a proof always has one culprit.
    mapping(address signer => SignerUse) public signers;
    /// @notice Stake on its way out, by request.
    mapping(uint256 request => Withdrawal) public withdrawals;

    mapping(uint32 id => mapping(address owner => Delegation)) internal delegations;
    /// @dev Kept for epochs in which stake was added: where this stake starts to earn.
    mapping(uint32 id => mapping(uint64 epoch => uint256)) internal rewardPerStakeAfter;
    /// @dev Whoever can be elected.
    Ranking.Ranked internal ranked;

    /// @notice Somebody wants to validate.
    event ValidatorCreated(uint32 indexed id, address indexed owner, address signer);
    /// @notice From the next epoch on another key signs.
    event SignerChanged(uint32 indexed id, address signer);
    /// @notice From that epoch on the owner keeps this share of the rewards.
    event CommissionChanged(uint32 indexed id, uint16 basisPoints, uint64 epoch);
    /// @notice Stake was added.
    event Delegated(uint32 indexed id, address indexed owner, uint256 amount);
    /// @notice Stake is on its way out; it can be withdrawn from that time on, in seconds since 1970.
    event Undelegated(uint32 indexed id, address indexed owner, uint256 indexed request, uint256 amount, uint64 time);
    /// @notice Stake went back to its owner, but for what was burned for double signing.
    event Withdrawn(uint256 indexed request, address indexed owner, uint256 paid, uint256 burned);
    /// @notice Rewards went to their owner.
    event RewardsClaimed(uint32 indexed id, address indexed owner, uint256 amount);
    /// @notice A deactivated validator can be elected again.
    event ValidatorReactivated(uint32 indexed id);

    /// @notice There is no validator of this id.
    error UnknownValidator(uint32 id);
    /// @notice It has signed twice, and is out for good.
    error ValidatorEnded(uint32 id);
    /// @notice Its owner has taken out all of the own stake, or it was deactivated; a delegator cannot bring it back.
    error ValidatorLeft(uint32 id);
    /// @notice Only the validator's owner may do this.
    error OnlyOwner(uint32 id, address caller);
    /// @notice This key signs, or signed, for another validator, or is no key.
    error SignerTaken(address signer, uint32 id);
    /// @notice The owner would have less at stake than a validator needs.
    error SelfStakeTooLow(uint256 selfStake, uint256 minimum);
    /// @notice Others would have more at stake than the owner's own stake allows.
    error TooMuchDelegated(uint256 delegated, uint256 maximum);
    /// @notice Owners may keep at most so much of the rewards.
    error CommissionTooHigh(uint16 basisPoints, uint16 maximum);
    /// @notice Nothing to do for no wei.
    error ZeroAmount();
    /// @notice The caller has no rewards with this validator; what an epoch earns is there once it has ended.
    error NothingToClaim(uint32 id, address owner);
    /// @notice So much is not staked.
    error MoreThanStaked(uint256 amount, uint256 staked);
    /// @notice No withdrawal of the caller's has this number, or it is done.
    error UnknownWithdrawal(uint256 request, address caller);
    /// @notice It can be withdrawn from that time on, in seconds since 1970.
    error TooEarly(uint256 request, uint64 time);
    /// @notice The recipient is a contract that takes no money.
    error Refused(address to);
    /// @notice The signer's key has not signed its consent to this owner.
    error NoProofOfPossession(address signer, address owner);
    /// @notice The stake still votes, or has voted too recently.
    error StillSlashable(uint256 request);
    /// @notice Only a deactivated validator can be reactivated.
    error NotDeactivated(uint32 id);

    /// @notice Makes the caller the owner of a new validator, which can be elected from the next epoch on. The value is the own stake.
    /// @param signer whose key signs the validator's events; it can never sign for another one
    /// @param proof the signer's EIP-191 signature of keccak256(abi.encode(chain id, this contract, owner))
    function createValidator(address signer, bytes memory proof) public payable returns (uint32 id) {
        id = ++validatorCount;
        validators[id].owner = msg.sender;
        _setSigner(id, signer, proof);
        emit ValidatorCreated(id, msg.sender, signer);
        _add(id, msg.sender, msg.value);
        _checkLimits(id, validators[id]);
    }

    /// @notice The same for an owner that is its own signer, and therefore needs no proof.
    function createValidator(address signer) external payable returns (uint32 id) {
        return createValidator(signer, "");
    }

    /// @notice Lets another key sign from the next epoch on. The proof is that of createValidator.
    function changeSigner(uint32 id, address signer, bytes memory proof) public {
        _checkOwner(id);
        _setSigner(id, signer, proof);
        emit SignerChanged(id, signer);
    }

    /// @notice The same for an owner that becomes its own signer.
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

    /// @notice Changes what the owner keeps of the rewards, from the epoch after the next one on: whoever disagrees has a whole epoch to leave.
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

    /// @notice Starts to take stake out. It earns no more at once, and can be withdrawn after a delay, during which it still answers for double signing.
    /// @return request for withdraw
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

    /// @notice Pays out what was undelegated. Where the validator has signed twice before the delay was over, a share of it is burned.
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
        // rounded up, so that nobody escapes by leaving wei by wei
        uint256 burned = isLiable ? Math.ceilDiv(leaving.amount * validator.slashedBasisPoints, WHOLE_BASIS_POINTS) : 0;
        emit Withdrawn(request, msg.sender, leaving.amount - burned, burned);
        // to the address that nobody has a key for: nobody must gain from somebody else's fall
        _pay(address(0), burned);
        _pay(msg.sender, leaving.amount - burned);
    }

    /// @notice Pays out all rewards that the caller has with a validator.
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

    /// @notice All about a validator.
    function validatorInfo(uint32 id) external view returns (Validator memory) {
        return _validator(id);
    }

    /// @notice What an account has with a validator: wei at stake, and rewards to claim.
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

    /// @notice Whether a withdrawal has to wait for further epochs, whatever its time.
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

    /// @dev A key that was replaced before it could sign is free again.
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

    /// @dev Puts a validator where its changed stake belongs; without any of its owner's it cannot be elected.
    function _rank(uint32 id, Validator storage validator) private {
        if (validator.slashedAt != 0 || stakingV2().voters[id].silentEpochs >= DEACTIVATION_EPOCHS) return;
        if (_selfStake(id, validator) == 0) ranked.remove(id);
        else ranked.set(id, validator.stake);
    }

    /// @dev Whoever takes everything out is bound by none of these: limits must lock nobody in.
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

    /// @dev Brings rewards up to date, and lets stake of earlier epochs earn.
    function _settle(uint32 id, address owner) internal returns (Delegation storage own) {
        own = delegations[id][owner];
        own.rewards += SafeCast.toUint128(_earned(id, own));
        own.rewardPerStake = validators[id].rewardPerStake;
        if (own.freshStake != 0 && own.freshEpoch != currentEpoch) {
            own.stake += own.freshStake;
            own.freshStake = 0;
        }
    }

    /// @dev Rewards since the last change.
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
