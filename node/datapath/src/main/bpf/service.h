// SPDX-License-Identifier: GPL-2.0-only OR MIT
/* Service load balancing: selects a replica, and makes replies appear to come from the Service. */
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

/* Records the translated address of a first fragment, or applies it to a later one. */
static __always_inline void like_first_fragment(const struct fragment *fragment, const struct packet *packet, struct target *given)
{
    if (packet->follows) {
        __be32 *address = bpf_map_lookup_elem(&fragments, fragment);
        if (address)
            given->address = *address;
    } else if (packet->has_more && given->address) {
        bpf_map_update_elem(&fragments, fragment, &given->address, BPF_ANY);
    } else if (packet->has_more) {
        bpf_map_delete_elem(&fragments, fragment); /* a stale entry with the same IP ID */
    }
}

static __always_inline bool serves(const struct service *service, const struct target *target)
{
    if (!service)
        return false;
    struct serving key = {.set = service->set, .target = *target};
    return bpf_map_lookup_elem(&serving, &key);
}

/* Node ports are the same on every node, so their key has address 0. */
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

/* Whether a packet is for a node port, or belongs to a connection that was. */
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
    return bpf_map_lookup_elem(&choices, &flow) || bpf_map_lookup_elem(&older_choices, &flow);
}

/*
 * Selects the replica for a packet. Datagrams keep their replica only while it serves. An open TCP connection keeps it
 * until it closes.
 */
static __always_inline void choose(__u32 link, const struct node *node, const struct packet *packet, struct flow *flow,
                                   struct choice *choice)
{
    struct sticky sticky = {.service = service_port_of(node, packet), .link = link};
    struct service *service = bpf_map_lookup_elem(&services, &sticky.service);
    struct choice *known = recall(&choices, &older_choices, flow);
    if (known
        && (known->as.address || (packet->protocol == IPPROTO_TCP && !packet->opens) || serves(service, &known->to))) {
        *choice = *known;
        return;
    }
    choice->last = bpf_ktime_get_ns();
    /* Without a replica, the node's kernel refuses the connection. */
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
    store(&choices, flow, choice);
}

/* Redirects the packet to the pod that sent it. */
static __always_inline int back(struct __sk_buff *skb, __u32 link, const struct ethhdr *ethernet)
{
    bpf_skb_store_bytes(skb, offsetof(struct ethhdr, h_dest), ethernet->h_source, ETH_ALEN, 0);
    bpf_skb_store_bytes(skb, offsetof(struct ethhdr, h_source), ethernet->h_dest, ETH_ALEN, 0);
    bpf_skb_change_type(skb, PACKET_HOST);
    return bpf_redirect_peer(link, 0);
}

/*
 * Hairpin NAT for a pod that is its own Service's replica. Both addresses are rewritten, or the reply would bypass this
 * program.
 */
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
        store(&choices, &answers, &answer);
    }
    rewrite(skb, packet, true, &as);
    rewrite(skb, packet, false, &choice->to);
    return back(skb, link, ethernet);
}

/* Restores the Service's address in an ICMP error, so that the pod can match it to a socket. */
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
