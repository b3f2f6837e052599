// SPDX-License-Identifier: GPL-2.0-only OR MIT
/* Services: which replica a packet goes to, and how the answer comes to look as if the Service had sent it. */
#pragma once
#include "policy.h"

static __always_inline struct fragment fragment_of(__u32 link, const struct packet *packet, bool outgoing)
{
    return (struct fragment){
        .link = link,
        .remote = outgoing ? packet->target : packet->source,
        .id = packet->id,
        .protocol = packet->protocol,
        .outgoing = outgoing,
    };
}

/* A first fragment leaves word of the address that it is given, if any, and the later ones get the same. */
static __always_inline void like_first_fragment(const struct fragment *fragment, const struct packet *packet, struct target *given)
{
    if (packet->follows) {
        __be32 *address = bpf_map_lookup_elem(&fragments, fragment);
        if (address)
            given->address = *address;
    } else if (packet->has_more && given->address) {
        bpf_map_update_elem(&fragments, fragment, &given->address, BPF_ANY);
    } else if (packet->has_more) {
        bpf_map_delete_elem(&fragments, fragment); /* of an earlier datagram with the same number */
    }
}

static __always_inline bool serves(const struct service *service, const struct target *target)
{
    if (!service)
        return false;
    struct serving key = {.set = service->set, .target = *target};
    return bpf_map_lookup_elem(&serving, &key);
}

/* A node port is the same at every node, and is kept without an address. */
static __always_inline struct service_port service_port_of(const struct node *node, const struct packet *packet)
{
    return (struct service_port){
        .address = is_node(node, packet->target) ? 0 : packet->target,
        .port = packet->target_port,
        .protocol = packet->protocol,
    };
}

static __always_inline struct flow flow_to_service(__u32 link, const struct packet *packet)
{
    return (struct flow){
        .link = link,
        .remote = packet->target,
        .local_port = packet->source_port,
        .remote_port = packet->target_port,
        .protocol = packet->protocol,
    };
}

/* Whether a packet is for a Service at a node's address, or belongs to a connection that was. */
static __always_inline bool asks_node_port(__u32 link, const struct node *node, const struct packet *packet)
{
    if (!is_node(node, packet->target))
        return false;
    if (packet->follows) {
        struct fragment fragment = fragment_of(link, packet, true);
        return bpf_map_lookup_elem(&fragments, &fragment);
    }
    struct service_port port = service_port_of(node, packet);
    if (bpf_map_lookup_elem(&services, &port))
        return true;
    struct flow flow = flow_to_service(link, packet);
    return bpf_map_lookup_elem(&choices, &flow);
}

/*
 * Which replica a packet for a Service goes to. A choice holds while the replica serves, so that no datagram follows a dead one; an open TCP
 * connection stays to its end.
 */
static __always_inline void choose(__u32 link, const struct node *node, const struct packet *packet, struct flow *flow,
                                   struct choice *choice)
{
    struct sticky sticky = {.service = service_port_of(node, packet), .link = link};
    struct service *service = bpf_map_lookup_elem(&services, &sticky.service);
    struct choice *known = bpf_map_lookup_elem(&choices, flow);
    if (known
        && (known->as.address || (packet->protocol == IPPROTO_TCP && !packet->opens) || serves(service, &known->to))) {
        *choice = *known;
        return;
    }
    choice->last = bpf_ktime_get_ns();
    /* nobody: the node's kernel answers that the connection is refused */
    choice->to = (struct target){.address = node->gateway};
    if (service && service->count) {
        struct choice *before = service->sticky_seconds ? bpf_map_lookup_elem(&stickies, &sticky) : 0;
        if (before && choice->last - before->last < service->sticky_seconds * SECOND_NS
            && serves(service, &before->to)) {
            choice->to = before->to;
        } else {
            struct target_key key = {.set = service->set, .index = bpf_get_prandom_u32() % service->count};
            struct target *found = bpf_map_lookup_elem(&targets, &key);
            if (found)
                choice->to = *found;
        }
        if (service->sticky_seconds)
            bpf_map_update_elem(&stickies, &sticky, choice, BPF_ANY);
    }
    bpf_map_update_elem(&choices, flow, choice, BPF_ANY);
}

/* Into the pod that it came from. */
static __always_inline int back(struct __sk_buff *skb, __u32 link, const struct ethhdr *ethernet)
{
    bpf_skb_store_bytes(skb, offsetof(struct ethhdr, h_dest), ethernet->h_source, ETH_ALEN, 0);
    bpf_skb_store_bytes(skb, offsetof(struct ethhdr, h_source), ethernet->h_dest, ETH_ALEN, 0);
    bpf_skb_change_type(skb, PACKET_HOST);
    return bpf_redirect_peer(link, 0);
}

/* A pod that is a replica of the Service that it asks talks to the Service from both ends, else it would answer itself past us. */
static __always_inline int to_itself(struct __sk_buff *skb, __u32 link, const struct ethhdr *ethernet,
                                     struct packet *packet, const struct choice *choice)
{
    struct target as = choice->as;
    if (!as.address) {
        as = (struct target){.address = packet->target, .port = packet->source_port};
        struct flow answers = {
            .link = link,
            .remote = packet->target,
            .local_port = choice->to.port,
            .remote_port = packet->source_port,
            .protocol = packet->protocol,
        };
        struct choice answer = {
            .to = {.address = packet->source, .port = packet->source_port},
            .as = {.address = packet->target, .port = packet->target_port},
            .last = choice->last,
        };
        bpf_map_update_elem(&choices, &answers, &answer, BPF_ANY);
    }
    rewrite(skb, packet, true, &as);
    rewrite(skb, packet, false, &choice->to);
    return back(skb, link, ethernet);
}

/* An error about a packet that went to a replica is told of the Service, or the pod would not know what it is about. */
static __always_inline void translate_error(struct __sk_buff *skb, __u32 link, const struct packet *packet)
{
    struct quote quote;
    if (!read_quote(skb, packet, &quote))
        return;
    struct flow flow = {
        .link = link,
        .remote = quote.ip.daddr,
        .local_port = quote.source_port,
        .remote_port = quote.target_port,
        .protocol = quote.ip.protocol,
    };
    struct state *state = bpf_map_lookup_elem(&flows, &flow);
    if (!state || !state->as.address)
        return;
    struct target as = state->as;
    rewrite_quote(skb, packet, &quote, false, &as);
}
