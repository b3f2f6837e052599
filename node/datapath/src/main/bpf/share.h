// SPDX-License-Identifier: GPL-2.0-only OR MIT
/*
 * Limits each pod's share of `flows` and `choices`, where an eviction breaks a connection to a Service. A pod's newest
 * entry displaces its own oldest one into an overflow map, from which the connection's next packet brings it back.
 */
#pragma once
#include "maps.h"

#define SLOTS_PER_POD 8192

struct slot {
    __u32 link, index;
};

MAP(cursors, BPF_MAP_TYPE_LRU_HASH, __u32, __u64, 4096, 0);
MAP(slots, BPF_MAP_TYPE_LRU_HASH, struct slot, struct flow, 65536, 0);
MAP(older_flows, BPF_MAP_TYPE_LRU_HASH, struct flow, struct state, 65536, 0);
MAP(older_choices, BPF_MAP_TYPE_LRU_HASH, struct flow, struct choice, 65536, 0);

static __always_inline void displace(void *map, void *overflow, const struct flow *flow)
{
    void *value = bpf_map_lookup_elem(map, flow);
    if (value) {
        bpf_map_update_elem(overflow, flow, value, BPF_ANY);
        bpf_map_delete_elem(map, flow);
    }
}

/* It takes scalars and is not static, so that the verifier checks it only once. */
__noinline int take_slot(__u32 link, __u32 remote, __u32 local_port, __u32 remote_port, __u32 protocol)
{
    struct slot slot = {.link = link};
    __u64 *cursor = bpf_map_lookup_elem(&cursors, &slot.link);
    __u64 one = 1;
    if (cursor)
        slot.index = __sync_fetch_and_add(cursor, 1) % SLOTS_PER_POD;
    else
        bpf_map_update_elem(&cursors, &slot.link, &one, BPF_NOEXIST);
    struct flow flow = {link, remote, local_port, remote_port, protocol};
    struct flow *oldest = bpf_map_lookup_elem(&slots, &slot);
    if (!oldest)
        return bpf_map_update_elem(&slots, &slot, &flow, BPF_ANY);
    displace(&flows, &older_flows, oldest);
    displace(&choices, &older_choices, oldest);
    *oldest = flow;
    return 0;
}

static __always_inline void store(void *map, const struct flow *flow, const void *value)
{
    if (!bpf_map_lookup_elem(map, flow))
        take_slot(flow->link, flow->remote, flow->local_port, flow->remote_port, flow->protocol);
    bpf_map_update_elem(map, flow, value, BPF_ANY);
}

/* The overflow map keeps its copy, because another CPU may be between the two lookups. */
static __always_inline void *recall(void *map, void *overflow, const struct flow *flow)
{
    void *value = bpf_map_lookup_elem(map, flow);
    if (value)
        return value;
    value = bpf_map_lookup_elem(overflow, flow);
    if (!value)
        return 0;
    if (bpf_map_update_elem(map, flow, value, BPF_NOEXIST) == 0)
        take_slot(flow->link, flow->remote, flow->local_port, flow->remote_port, flow->protocol);
    return bpf_map_lookup_elem(map, flow) ?: value;
}
