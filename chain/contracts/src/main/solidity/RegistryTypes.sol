// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

address constant STAKING_ADDRESS = address(uint160(uint56(bytes7("Staking"))));
address constant TIME_TOWERS_ADDRESS = address(uint160(uint80(bytes10("TimeTowers"))));
address constant REGISTRY_ADDRESS = address(uint160(uint64(bytes8("Registry"))));

enum Kind {
    Region,
    Zone
}

/// @notice An IPv6 prefix. IPv4 prefixes are mapped into ::ffff:0:0/96.
struct Range {
    uint128 network;
    uint8 prefixBits;
}

/// @notice A region or a zone.
/// @param owner zero if there is no such entry
/// @param live false while it is planned; a region is live if one of its zones is
/// @param offeredOwner the account that may become the owner by accepting
/// @param region empty for a region, and for a zone that was adopted and has not been assigned to one
struct Entry {
    address owner;
    bool live;
    address offeredOwner;
    string name;
    string region;
    string[] endpoints;
    Range[] ranges;
}

/// @notice Whether a node may build a tower in a zone, or else why not.
enum Admission {
    Admitted,
    UnknownZone,
    PlannedZone,
    NotAdmitted,
    Revoked
}

/// @notice The part of the registry that TimeTowers calls.
interface TowerAdmissions {
    function adopt(string calldata zone) external;
    function enroll(string calldata zone, string calldata node, address nodeKey, address operator) external returns (bool isFounding);
    function standingOf(string calldata zone, address nodeKey) external view returns (Admission);
}

/// @notice The attestations that TimeTowers reads from the registry.
interface TowerAttestations {
    function serviceOf(string calldata zone, address nodeKey) external view returns (uint32 expirySlot, bool isServing);
}

/// @notice The part of the registry that Bonds calls.
interface BondAdmissions {
    function membershipOf(string calldata zone, address nodeKey) external view returns (bool isAdmitted, uint256 revocations);
}

/// @notice The first field of the clock of TimeTowers.
interface SlotClock {
    function clock() external view returns (uint32 slot);
}
