// SPDX-License-Identifier: GPL-2.0-only OR MIT
/* Pods in other zones of the region. RegionMaps writes and reads these maps. */
#pragma once
#include "packet.h"

/* A routing rule sends packets with this mark to the zone's gateway. It equals RegionTraffic.MARK. */
#define REGION_MARK 2190

struct peer_key {
    __u64 project;
    __be32 address;
    __u32 unused;
};

struct region_bytes {
    __u64 sent, received;
};

MAP(peers, BPF_MAP_TYPE_HASH, struct peer_key, __u64, 65536, BPF_F_NO_PREALLOC);
MAP(region_bytes, BPF_MAP_TYPE_PERCPU_ARRAY, __u32, struct region_bytes, 1024, 0);

/* The group of a remote pod that this project may exchange traffic with, or 0. */
static __always_inline __u64 peer_group(__u64 project, const struct node *node, __be32 address)
{
    if ((address & node->zone_mask) == node->zone)
        return 0;
    struct peer_key key = {.project = project, .address = address};
    __u64 *group = bpf_map_lookup_elem(&peers, &key);
    return group ? *group : 0;
}

static __always_inline void add_regional(__u32 counter, bool outgoing, __u64 bytes)
{
    struct region_bytes *counted = bpf_map_lookup_elem(&region_bytes, &counter);
    if (!counted)
        return;
    if (outgoing)
        counted->sent += bytes;
    else
        counted->received += bytes;
}
