// SPDX-License-Identifier: GPL-2.0-only OR MIT
/*
 * Preserves the addresses of the router's UDP clients. The router has one socket per client and announces the client
 * from it (Introduction in Java). The pod then sees the client's address, and its replies are redirected to the socket.
 */
#pragma once
#include "service.h"

#define DISCARD_PORT 9
#define INTRODUCTION_MARK 0x534d4331 /* SMC1 */
/* The router repeats an introduction every five seconds. */
#define INTRODUCTION_HOLDS_NS (15 * SECOND_NS)

struct introduction {
    __be32 mark;
    __be32 address;
    __be16 port;
    __be16 replica_port;
};

/*
 * Consumes the datagram if it is an introduction. Client addresses inside the zone are ignored, because pods trust
 * those.
 */
static __noinline bool take_introduction(struct __sk_buff *skb, __u32 link, const struct node *node,
                                         const struct packet *packet)
{
    struct introduction said;
    if (packet->target_port != bpf_htons(DISCARD_PORT)
        || bpf_skb_load_bytes(skb, packet->at + UDP_LENGTH, &said, sizeof(said)) < 0
        || said.mark != bpf_htonl(INTRODUCTION_MARK))
        return false;
    if (!is_beyond_zone(node, said.address))
        return true;
    struct flow flow = {link, packet->source, said.replica_port, packet->source_port, IPPROTO_UDP};
    struct state state = {.last = bpf_ktime_get_ns(), .as = {.address = said.address, .port = said.port}};
    bpf_map_update_elem(&clients, &flow, &state, BPF_ANY);
    flow.remote = said.address;
    flow.remote_port = said.port;
    state.as = (struct target){.address = packet->source, .port = packet->source_port};
    bpf_map_update_elem(&clients, &flow, &state, BPF_ANY);
    return true;
}

/* Maps a router socket to its client, or the reverse. Leaves `other` unchanged for unknown addresses. */
static __always_inline void find_other(__u32 link, __be32 remote, __be16 remote_port, __be16 local_port, struct target *other)
{
    struct flow flow = {link, remote, local_port, remote_port, IPPROTO_UDP};
    struct state *known = bpf_map_lookup_elem(&clients, &flow);
    if (known && bpf_ktime_get_ns() < known->last + INTRODUCTION_HOLDS_NS)
        *other = known->as;
}

/* Redirects an ICMP error to the router, so that it can choose another replica. */
static __noinline void error_to_router(struct __sk_buff *skb, __u32 link, struct packet *packet)
{
    struct quote quote;
    struct target router = {};
    if (!read_quote(skb, packet, &quote) || quote.ip.protocol != IPPROTO_UDP)
        return;
    find_other(link, quote.ip.saddr, quote.source_port, quote.target_port, &router);
    if (!router.address)
        return;
    rewrite_quote(skb, packet, &quote, true, &router);
    packet->at = 0; /* ICMP has no ports to rewrite */
    rewrite(skb, packet, false, &router);
}

static __noinline void datagram_to_router(struct __sk_buff *skb, __u32 link, struct packet *packet)
{
    struct fragment fragment = fragment_of(link, packet, true);
    struct target router = {};
    if (!packet->follows)
        find_other(link, packet->target, packet->target_port, packet->source_port, &router);
    like_first_fragment(&fragment, packet, &router);
    if (router.address)
        rewrite(skb, packet, false, &router);
}
