// SPDX-License-Identifier: GPL-2.0-only OR MIT
/*
 * The router's UDP clients. The router has a socket for each, and says from there whose it is (Introduction in Java). From then on the pod
 * sees the client's address in place of the socket's, and what it sends to the client goes to the socket.
 */
#pragma once
#include "service.h"

#define DISCARD_PORT 9
#define INTRODUCTION_MARK 0x534d4331 /* SMC1 */
/* The router says it again every five seconds. */
#define INTRODUCTION_HOLDS_NS (15 * SECOND_NS)

struct introduction {
    __be32 mark;
    __be32 address;
    __be16 port;
    __be16 replica_port;
};

/* Whether a datagram of a node is an introduction, which ends here. No client passes for somebody in the zone: pods believe those addresses. */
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

/* The client of a socket of the router, or the socket of a client; `other` stays as it is for anybody else. */
static __always_inline void find_other(__u32 link, __be32 remote, __be16 remote_port, __be16 local_port, struct target *other)
{
    struct flow flow = {link, remote, local_port, remote_port, IPPROTO_UDP};
    struct state *known = bpf_map_lookup_elem(&clients, &flow);
    if (known && bpf_ktime_get_ns() < known->last + INTRODUCTION_HOLDS_NS)
        *other = known->as;
}

/* That nobody listens at a port is for the router to know: it takes another replica. */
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
    packet->at = 0; /* no ports follow */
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
