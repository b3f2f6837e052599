// SPDX-License-Identifier: GPL-2.0-only OR MIT
/* Per-pod traffic counters. */
#pragma once
#include "packet.h"

/* Classifies a remote address for billing. */
static __always_inline enum traffic traffic_with(const struct pod *pod, const struct node *node, __be32 remote)
{
    if ((remote & node->zone_mask) != node->zone)
        return INTERNET;
    struct identity *identity = bpf_map_lookup_elem(&groups, &remote);
    return identity && identity->project == pod->project ? PROJECT : ZONE;
}

static __always_inline void add(__u32 counter, bool outgoing, enum traffic kind, __u64 bytes)
{
    struct traffic_bytes *counted = bpf_map_lookup_elem(&counters, &counter);
    if (!counted || kind >= KINDS_OF_TRAFFIC)
        return;
    /* The map is per CPU, so no atomics are needed. */
    if (outgoing)
        counted->sent[kind] += bytes;
    else
        counted->received[kind] += bytes;
}
