// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {Governed} from "./Governed.sol";
import {Names} from "./Names.sol";
import {Entry, Kind, Range, STAKING_ADDRESS} from "./RegistryTypes.sol";

/// @notice Regions and zones. The registrar creates regions. A region's owner creates its zones, and sets their status and address ranges.
abstract contract Directory {
    uint256 private constant MAX_ZONES_PER_REGION = 64;
    uint256 private constant MAX_ENDPOINTS = 8;
    uint256 private constant MAX_RANGES = 8;
    uint256 private constant ADDRESS_BITS = 128;

    /// @dev The registrar of a network without a governor.
    address internal _founder;
    mapping(Kind => mapping(string name => Entry)) internal _entries;
    mapping(Kind => string[]) private _names;
    mapping(string region => string[]) private _zonesIn;

    event EntryCreated(Kind indexed kind, string name, address indexed owner);
    event EntryUpdated(Kind indexed kind, string name);
    event OwnershipOffered(Kind indexed kind, string name, address indexed to);
    event OwnershipTransferred(Kind indexed kind, string name, address indexed to);

    error NotAuthorized(address caller, address required);
    error AlreadyExists(string name);
    error UnknownRegion(string name);
    error UnknownZone(string name);
    error RegionIsFixed(string zone, string region);
    error TooMany(string what, uint256 most);
    /// @notice The prefix is too long, or the address has bits set beyond it.
    error BadRange(uint256 index);
    /// @notice The range overlaps an earlier one in the list, or one of another zone of the region.
    error RangeOverlaps(uint256 index, string usedBy);

    /// @notice The governor, or the owner of the first validator if the network has none.
    function registrar() public view returns (address) {
        (address governor,,,,,,) = Governed(STAKING_ADDRESS).settings();
        return governor == address(0) ? _founder : governor;
    }

    /// @notice Creates a region that the caller owns.
    function createRegion(string calldata name) external {
        _authorize(registrar());
        _create(Kind.Region, name, msg.sender);
    }

    /// @notice Creates a planned zone that the caller owns.
    function createZone(string calldata name, string calldata region) external {
        _assign(_create(Kind.Zone, name, msg.sender), region);
    }

    /// @notice Assigns an adopted zone to a region. The caller must be the registrar, and own the region.
    function setRegion(string calldata name, string calldata region) external {
        Entry storage zone = _existing(Kind.Zone, name);
        if (bytes(zone.region).length != 0) revert RegionIsFixed(name, zone.region);
        _authorize(registrar());
        _assign(zone, region);
        emit EntryUpdated(Kind.Zone, name);
    }

    /// @notice Towers grow and earn only in live zones.
    function setLive(string calldata name, bool live) external {
        Entry storage zone = _existing(Kind.Zone, name);
        _authorize(_supervisor(zone));
        zone.live = live;
        _deriveStatus(zone.region);
        emit EntryUpdated(Kind.Zone, name);
    }

    function setEndpoints(Kind kind, string calldata name, string[] calldata endpoints) external {
        Entry storage entry = _owned(kind, name);
        if (endpoints.length > MAX_ENDPOINTS) revert TooMany("endpoints", MAX_ENDPOINTS);
        delete entry.endpoints;
        for (uint256 i; i < endpoints.length; i++) {
            Names.checkEndpoint(endpoints[i]);
            entry.endpoints.push(endpoints[i]);
        }
        emit EntryUpdated(kind, name);
    }

    /// @notice The zones of a region share a private network, so their ranges must not overlap.
    function setRanges(Kind kind, string calldata name, Range[] memory ranges) external {
        Entry storage entry = _existing(kind, name);
        _authorize(kind == Kind.Zone ? _supervisor(entry) : entry.owner);
        if (ranges.length > MAX_RANGES) revert TooMany("address ranges", MAX_RANGES);
        delete entry.ranges;
        for (uint256 i; i < ranges.length; i++) {
            if (ranges[i].prefixBits > ADDRESS_BITS || ranges[i].network << ranges[i].prefixBits != 0) revert BadRange(i);
            _checkDisjoint(ranges[i], i, entry);
            _checkUnused(ranges[i], i, entry.region);
            entry.ranges.push(ranges[i]);
        }
        emit EntryUpdated(kind, name);
    }

    /// @notice A mistyped account can never accept, and the owner stays.
    function offerOwnership(Kind kind, string calldata name, address to) external {
        _owned(kind, name).offeredOwner = to;
        emit OwnershipOffered(kind, name, to);
    }

    function acceptOwnership(Kind kind, string calldata name) external {
        Entry storage entry = _existing(kind, name);
        _authorize(entry.offeredOwner);
        (entry.owner, entry.offeredOwner) = (msg.sender, address(0));
        emit OwnershipTransferred(kind, name, msg.sender);
    }

    function entryOf(Kind kind, string calldata name) external view returns (Entry memory) {
        return _entries[kind][name];
    }

    /// @notice A page of the regions or zones, in the order of their creation.
    function entries(Kind kind, uint256 from, uint256 most) external view returns (Entry[] memory page) {
        page = new Entry[](Math.min(most, Math.saturatingSub(_names[kind].length, from)));
        for (uint256 i; i < page.length; i++) {
            page[i] = _entries[kind][_names[kind][from + i]];
        }
    }

    function _create(Kind kind, string memory name, address owner) internal returns (Entry storage entry) {
        Names.check(name, Names.MAX_ZONE_LETTERS);
        entry = _entries[kind][name];
        if (entry.owner != address(0)) revert AlreadyExists(name);
        (entry.owner, entry.name) = (owner, name);
        _names[kind].push(name);
        emit EntryCreated(kind, name, owner);
    }

    function _owned(Kind kind, string memory name) internal view returns (Entry storage entry) {
        entry = _existing(kind, name);
        _authorize(entry.owner);
    }

    function _authorize(address required) internal view {
        if (msg.sender != required) revert NotAuthorized(msg.sender, required);
    }

    function _existing(Kind kind, string memory name) private view returns (Entry storage entry) {
        entry = _entries[kind][name];
        if (entry.owner != address(0)) return entry;
        if (kind == Kind.Zone) revert UnknownZone(name);
        revert UnknownRegion(name);
    }

    function _supervisor(Entry storage zone) private view returns (address) {
        return bytes(zone.region).length == 0 ? registrar() : _entries[Kind.Region][zone.region].owner;
    }

    function _assign(Entry storage zone, string memory region) private {
        _owned(Kind.Region, region);
        if (_zonesIn[region].length == MAX_ZONES_PER_REGION) revert TooMany("zones in a region", MAX_ZONES_PER_REGION);
        for (uint256 i; i < zone.ranges.length; i++) {
            _checkUnused(zone.ranges[i], i, region);
        }
        zone.region = region;
        _zonesIn[region].push(zone.name);
        _deriveStatus(region);
    }

    function _deriveStatus(string memory region) private {
        string[] storage zones = _zonesIn[region];
        bool live;
        for (uint256 i; i < zones.length && !live; i++) {
            live = _entries[Kind.Zone][zones[i]].live;
        }
        _entries[Kind.Region][region].live = live;
    }

    function _checkUnused(Range memory range, uint256 index, string memory region) private view {
        string[] storage zones = _zonesIn[region];
        for (uint256 i; i < zones.length; i++) {
            _checkDisjoint(range, index, _entries[Kind.Zone][zones[i]]);
        }
    }

    function _checkDisjoint(Range memory range, uint256 index, Entry storage entry) private view {
        for (uint256 i; i < entry.ranges.length; i++) {
            Range memory used = entry.ranges[i];
            uint256 hostBits = ADDRESS_BITS - Math.min(range.prefixBits, used.prefixBits);
            if ((range.network ^ used.network) >> hostBits == 0) revert RangeOverlaps(index, entry.name);
        }
    }
}
