// SPDX-License-Identifier: GPL-2.0-only OR MIT
/* What the programs know and what they tell. Java writes and reads it (Datapath, ServiceMaps); layouts have to agree. */
#pragma once
#include <stdbool.h>
#include <linux/bpf.h>
#include <linux/if_ether.h>
#include <bpf/bpf_helpers.h>

enum peer { EVERYONE, PODS, OUTSIDE };
enum icmp { ICMP_UNREACHABLE = 3, ICMP_REDIRECT = 5, ICMP_TIME_EXCEEDED = 11, ICMP_PARAMETER_PROBLEM = 12 };
/* Whom a pod talks to, as the bill tells them apart. */
enum traffic { PROJECT, ZONE, INTERNET, KINDS_OF_TRAFFIC };
/* Why a packet was dropped: by a policy in either direction, or by a limit of perimeter.h. */
enum refused { INCOMING, OUTGOING, TOO_MANY_QUESTIONS, BLOCKED_RANGE, BLOCKED_MAIL, TOO_MANY_CONNECTIONS };

/* The node and its zone; addresses in network order. */
struct node {
    __be32 zone, zone_mask;
    __be32 nodes, nodes_mask;
    __be32 gateway;
    __be32 services, services_mask;
    __be32 address;
    __be32 trusted, trusted_mask;
    __be32 api;
    __u32 allows_smtp;
    __u32 connection_interval_ns;
};

struct prefix {
    __u32 bits;
    __be32 address;
};

struct pod {
    __be32 address;
    __u8 mac[ETH_ALEN];
    __u8 reaches_api;
    __u8 unused;
    __u32 counter;
    __u64 ingress, egress; /* rulesets; 0: open */
    __u64 project;
};

/* What is known of an address in the zone. */
struct identity {
    __u64 group, project;
};

struct rule_key {
    __u64 ruleset;
    __u32 index, unused;
};

struct rule {
    __u64 set;           /* PODS: whose groups are meant */
    __be32 block, mask;  /* OUTSIDE */
    __u16 from, to;      /* ports */
    __u8 protocol;       /* 0: all */
    __u8 peer;
    __u8 unused[2];
};

struct member {
    __u64 set, group;
};

struct flow {
    __u32 link;
    __be32 remote;
    __be16 local_port, remote_port;
    __u32 protocol;
};

/* An address and a port; no address: nobody. */
struct target {
    __be32 address;
    __be16 port;
    __u16 unused;
};

struct state {
    __u64 last;
    struct target as; /* the Service that the pod takes the other side for; in `clients`, the other name of that side */
};

struct service_port {
    __be32 address;
    __be16 port;
    __u8 protocol;
    __u8 unused;
};

/* The replicas behind a port are `targets` 0 to count - 1 of a set. */
struct service {
    __u64 set;
    __u32 count;
    __u32 sticky_seconds; /* how long a pod stays with a replica; 0: for a connection */
};

struct target_key {
    __u64 set;
    __u32 index, unused;
};

struct serving {
    __u64 set;
    struct target target;
};

struct sticky {
    struct service_port service;
    __u32 link;
};

struct choice {
    struct target to;
    struct target as; /* for a pod that is a replica itself: as whom it answers */
    __u64 last;
};

/* Later fragments have no ports; they go where the first one went. */
struct fragment {
    __u32 link;
    __be32 remote;
    __be16 id;
    __u8 protocol;
    __u8 outgoing;
};

/* Who talks to whom; no ports in what has none. */
struct ends {
    __be32 source, target;
    __be16 source_port, target_port;
};

struct like {
    __u32 link;
    struct ends ends;
    __u32 protocol;
};

/* How the packets of a connection between two pods of this node go on, once the first has been looked at in full. */
struct way {
    __u64 since; /* in the kernel's own ticks */
    __u32 change;
    __u32 link; /* of the pod that it leads to */
    struct ends ends; /* as that pod sees them */
    __u8 sender[ETH_ALEN], receiver[ETH_ALEN];
    __u32 sent, received; /* where the bytes are counted */
    __u32 traffic;
    __u32 unused;
};

struct traffic_bytes {
    __u64 sent[KINDS_OF_TRAFFIC], received[KINDS_OF_TRAFFIC];
};

/* A pod of this node whose link holds nothing back: packets reach it without going through the node. */
struct near {
    __u32 link;
    __u8 mac[ETH_ALEN];
    __u8 unused[2];
};

struct refusal {
    __u32 link;
    __be32 remote;
    __u16 port;
    __u8 protocol;
    __u8 why;
};

#define MAP(name, kind, keys, values, entries, how)                                                                   \
    struct {                                                                                                           \
        __uint(type, kind);                                                                                            \
        __uint(max_entries, entries);                                                                                  \
        __uint(map_flags, how);                                                                                        \
        __uint(pinning, LIBBPF_PIN_BY_NAME);                                                                           \
        __type(key, keys);                                                                                             \
        __type(value, values);                                                                                         \
    } name SEC(".maps")

MAP(place, BPF_MAP_TYPE_ARRAY, __u32, struct node, 1, 0); /* earlier versions have pinned a smaller one as `nodes` */
MAP(blocked, BPF_MAP_TYPE_LPM_TRIE, struct prefix, __u8, 16384, BPF_F_NO_PREALLOC);
MAP(changes, BPF_MAP_TYPE_ARRAY, __u32, __u32, 1, 0); /* another number after each change of the maps below */
MAP(pods, BPF_MAP_TYPE_HASH, __u32, struct pod, 4096, BPF_F_NO_PREALLOC);
MAP(nearby, BPF_MAP_TYPE_HASH, __be32, struct near, 4096, BPF_F_NO_PREALLOC);
MAP(groups, BPF_MAP_TYPE_HASH, __be32, struct identity, 262144, BPF_F_NO_PREALLOC);
MAP(members, BPF_MAP_TYPE_HASH, struct member, __u8, 1048576, BPF_F_NO_PREALLOC);
MAP(rules, BPF_MAP_TYPE_HASH, struct rule_key, struct rule, 262144, BPF_F_NO_PREALLOC);
MAP(flows, BPF_MAP_TYPE_LRU_HASH, struct flow, struct state, 65536, 0);
MAP(services, BPF_MAP_TYPE_HASH, struct service_port, struct service, 65536, BPF_F_NO_PREALLOC);
MAP(targets, BPF_MAP_TYPE_HASH, struct target_key, struct target, 262144, BPF_F_NO_PREALLOC);
MAP(serving, BPF_MAP_TYPE_HASH, struct serving, __u8, 262144, BPF_F_NO_PREALLOC);
MAP(choices, BPF_MAP_TYPE_LRU_HASH, struct flow, struct choice, 65536, 0);
MAP(stickies, BPF_MAP_TYPE_LRU_HASH, struct sticky, struct choice, 16384, 0);
MAP(clients, BPF_MAP_TYPE_LRU_HASH, struct flow, struct state, 32768, 0); /* two entries for each */
MAP(fragments, BPF_MAP_TYPE_LRU_HASH, struct fragment, __be32, 4096, 0);
MAP(ways, BPF_MAP_TYPE_LRU_HASH, struct like, struct way, 65536, 0);
MAP(questions, BPF_MAP_TYPE_LRU_HASH, __u32, __u64, 4096, 0);
MAP(connections, BPF_MAP_TYPE_LRU_HASH, __u32, __u64, 4096, 0);
MAP(counters, BPF_MAP_TYPE_PERCPU_ARRAY, __u32, struct traffic_bytes, 1024, 0);
MAP(traffic, BPF_MAP_TYPE_PERCPU_HASH, __u32, struct traffic_bytes, 4096, BPF_F_NO_PREALLOC); /* of earlier versions */
MAP(refusals, BPF_MAP_TYPE_LRU_HASH, struct refusal, __u64, 1024, 0);
