// SPDX-License-Identifier: GPL-2.0-only OR MIT
/* The maps shared with Java. The layouts must match Datapath and ServiceMaps. */
#pragma once
#include <stdbool.h>
#include <linux/bpf.h>
#include <linux/if_ether.h>
#include <bpf/bpf_helpers.h>

enum peer { EVERYONE, PODS, OUTSIDE };
enum icmp { ICMP_UNREACHABLE = 3, ICMP_REDIRECT = 5, ICMP_TIME_EXCEEDED = 11, ICMP_PARAMETER_PROBLEM = 12 };
/* Billing classes. */
enum traffic { PROJECT, ZONE, INTERNET, KINDS_OF_TRAFFIC };
/* Why a packet was dropped: by a policy in either direction, or by a limit of perimeter.h. */
enum refused { INCOMING, OUTGOING, TOO_MANY_QUESTIONS, BLOCKED_RANGE, BLOCKED_MAIL, TOO_MANY_CONNECTIONS };

/* The node's network configuration, with addresses in network byte order. */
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
    __u64 ingress, egress; /* ruleset IDs; 0 allows everything */
    __u64 project;
};

/* The pod group and project of an address. */
struct identity {
    __u64 group, project;
};

struct rule_key {
    __u64 ruleset;
    __u32 index, unused;
};

struct rule {
    __u64 set;           /* for PODS: the set of pod groups */
    __be32 block, mask;  /* for OUTSIDE */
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

/* An endpoint. Address 0 means none. */
struct target {
    __be32 address;
    __be16 port;
    __u16 unused;
};

struct state {
    __u64 last;
    struct target as; /* the Service address that the pod sees; in `clients`, the mapped endpoint */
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
    __u32 sticky_seconds; /* session affinity timeout; 0: none */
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
    struct target as; /* for hairpin replies: the source address to use */
    __u64 last;
};

/* Identifies a datagram. Later fragments have no ports, so they reuse the first one's translation. */
struct fragment {
    __u32 link;
    __be32 remote;
    __be16 id;
    __u8 protocol;
    __u8 outgoing;
};

/* A packet's addresses and ports. */
struct ends {
    __be32 source, target;
    __be16 source_port, target_port;
};

struct like {
    __u32 link;
    struct ends ends;
    __u32 protocol;
};

/* A fast path entry for a connection between two pods of this node. Its key is `struct like`. */
struct way {
    __u64 since; /* in jiffies */
    __u32 change;
    __u32 link; /* the receiver's veth */
    struct ends ends; /* as the receiver sees them */
    __u8 sender[ETH_ALEN], receiver[ETH_ALEN];
    __u32 sent, received; /* counter indexes */
    __u32 traffic;
    __u32 unused;
};

struct traffic_bytes {
    __u64 sent[KINDS_OF_TRAFFIC], received[KINDS_OF_TRAFFIC];
};

/* A local pod without an ingress bandwidth limit, to which packets can be redirected directly. */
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
MAP(changes, BPF_MAP_TYPE_ARRAY, __u32, __u32, 1, 0); /* a generation number that invalidates `ways` */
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
MAP(clients, BPF_MAP_TYPE_LRU_HASH, struct flow, struct state, 32768, 0); /* two entries per client */
MAP(fragments, BPF_MAP_TYPE_LRU_HASH, struct fragment, __be32, 4096, 0);
MAP(ways, BPF_MAP_TYPE_LRU_HASH, struct like, struct way, 65536, 0);
MAP(questions, BPF_MAP_TYPE_LRU_HASH, __u32, __u64, 4096, 0);
MAP(connections, BPF_MAP_TYPE_LRU_HASH, __u32, __u64, 4096, 0);
MAP(counters, BPF_MAP_TYPE_PERCPU_ARRAY, __u32, struct traffic_bytes, 1024, 0);
MAP(traffic, BPF_MAP_TYPE_PERCPU_HASH, __u32, struct traffic_bytes, 4096, BPF_F_NO_PREALLOC); /* counters of earlier versions */
MAP(refusals, BPF_MAP_TYPE_LRU_HASH, struct refusal, __u64, 1024, 0);
