// SPDX-License-Identifier: GPL-2.0-only OR MIT
/* Limits that protect the node and its operator. No network policy lifts them. */
#pragma once
#include "packet.h"

#define SECOND_NS 1000000000ULL
#define QUESTIONS_A_SECOND 2000
#define QUESTIONS_BURST_NS SECOND_NS
#define CONNECTIONS_BURST_NS (10 * SECOND_NS)
#define SMTP_PORT 25

/* The generic cell rate algorithm. For each pod, the map holds the time at which its next event is due at the permitted rate. */
static __always_inline bool exceeds_rate(void *map, __u32 link, __u64 interval_ns, __u64 burst_ns)
{
    __u64 now = bpf_ktime_get_ns();
    __u64 *due = bpf_map_lookup_elem(map, &link);
    __u64 next = due && *due > now ? *due : now;
    if (next > now + burst_ns)
        return true;
    next += interval_ns;
    if (due)
        *due = next;
    else
        bpf_map_update_elem(map, &link, &next, BPF_ANY);
    return false;
}

/* All pods of a node share its DNS server. */
static __always_inline bool asks_too_much(__u32 link)
{
    return exceeds_rate(&questions, link, SECOND_NS / QUESTIONS_A_SECOND, QUESTIONS_BURST_NS);
}

static __always_inline bool connects_too_often(__u32 link, const struct node *node)
{
    return exceeds_rate(&connections, link, node->connection_interval_ns, CONNECTIONS_BURST_NS);
}

static __always_inline bool is_blocked_mail(const struct node *node, const struct packet *packet)
{
    return !node->allows_smtp && packet->protocol == IPPROTO_TCP && packet->target_port == bpf_htons(SMTP_PORT);
}

static __always_inline bool is_blocked(__be32 address)
{
    struct prefix key = {.bits = 32, .address = address};
    return bpf_map_lookup_elem(&blocked, &key);
}
