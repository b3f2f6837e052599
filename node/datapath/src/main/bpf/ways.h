// SPDX-License-Identifier: GPL-2.0-only OR MIT
/*
 * The fast path between two pods of a node. A connection's first packets pass the full checks at both ends. Later ones
 * reuse the result until the maps change or the entry expires. No policy is evaluated here.
 */
#pragma once
#include "counters.h"
#include "policy.h"

/* Between 0.1 and 1 second, depending on the kernel's HZ. */
#define WAY_TICKS 100

/* Reads the fast path key. Only unfragmented UDP and non-SYN TCP without IP options qualify. */
static __always_inline bool read_like(const struct __sk_buff *skb, struct like *like, __u32 *headers)
{
    void *data = (void *)(long)skb->data;
    void *end = (void *)(long)skb->data_end;
    struct ethhdr *ethernet = data;
    struct iphdr *ip = data + ETH_HLEN;
    __u8 *carried = (void *)(ip + 1);
    if ((void *)(carried + 2 * sizeof(__be16)) > end || ethernet->h_proto != bpf_htons(ETH_P_IP) || ip->ihl != 5
        || ip->frag_off & bpf_htons(MORE_FRAGMENTS | FRAGMENT_OFFSET))
        return false;
    *headers = ETH_HLEN + sizeof(*ip) + UDP_LENGTH;
    if (ip->protocol == IPPROTO_TCP) {
        if ((void *)(carried + TCP_FLAGS + 1) > end || carried[TCP_FLAGS] & TCP_SYN)
            return false;
        *headers = ETH_HLEN + sizeof(*ip) + (carried[TCP_LENGTH] >> 4) * 4;
    } else if (ip->protocol != IPPROTO_UDP) {
        return false;
    }
    like->ends = (struct ends){
        .source = ip->saddr,
        .target = ip->daddr,
        .source_port = *(__be16 *)carried,
        .target_port = *(__be16 *)(carried + sizeof(__be16)),
    };
    like->protocol = ip->protocol;
    return true;
}

/* Redirects into another pod, bypassing its to_pod hook. */
static __always_inline int into(struct __sk_buff *skb, __u32 link)
{
    if (skb->pkt_type != PACKET_HOST)
        bpf_skb_change_type(skb, PACKET_HOST);
    return bpf_redirect_peer(link, 0);
}

/* The one's complement checksum delta for replacing a value. */
static __always_inline __u64 difference(__u32 from, __u32 to)
{
    return (__u64)(__u32)~from + to;
}

static __always_inline __u32 folded(__u64 sum, __u32 bits)
{
    sum = (sum >> bits) + (sum & ((1ULL << bits) - 1));
    return (sum >> bits) + (sum & ((1ULL << bits) - 1));
}

/* Applies the cached address translation. */
static __always_inline bool change_ends(struct __sk_buff *skb, const struct like *like, const struct way *way)
{
    const struct ends *was = &like->ends;
    const struct ends *is = &way->ends;
    __u64 addresses = difference(was->source, is->source) + difference(was->target, is->target);
    if (was->source != is->source || was->target != is->target) {
        bool tcp = like->protocol == IPPROTO_TCP;
        __u32 checksum = ETH_HLEN + sizeof(struct iphdr) + (tcp ? TCP_CHECKSUM : UDP_CHECKSUM);
        __u64 none_stays = tcp ? 0 : BPF_F_MARK_MANGLED_0;
        __u64 ports = difference(was->source_port, is->source_port) + difference(was->target_port, is->target_port);
        bpf_l4_csum_replace(skb, checksum, 0, folded(addresses, 32), none_stays | BPF_F_PSEUDO_HDR);
        if (was->source_port != is->source_port || was->target_port != is->target_port)
            bpf_l4_csum_replace(skb, checksum, 0, folded(ports, 32), none_stays);
    }
    struct ethhdr *ethernet = (void *)(long)skb->data;
    struct iphdr *ip = (void *)(ethernet + 1);
    __be16 *ports = (void *)(ip + 1);
    if ((void *)(ports + 2) > (void *)(long)skb->data_end)
        return false;
    __builtin_memcpy(ethernet->h_dest, way->receiver, ETH_ALEN);
    ip->saddr = is->source;
    ip->daddr = is->target;
    ip->check = ~folded((__u64)folded(addresses, 32) + (__u16)~ip->check, 16);
    ports[0] = is->source_port;
    ports[1] = is->target_port;
    return true;
}

/* Forwards a packet on the fast path, or returns TC_ACT_UNSPEC without a valid entry. */
static __noinline int follow(struct __sk_buff *skb, const struct like *like, __u32 headers, __u32 change)
{
    struct way *way = bpf_map_lookup_elem(&ways, like);
    struct ethhdr *ethernet = (void *)(long)skb->data;
    if (!way || way->change != change || bpf_jiffies64() - way->since > WAY_TICKS
        || (void *)(ethernet + 1) > (void *)(long)skb->data_end || !same_mac(ethernet->h_source, way->sender))
        return TC_ACT_UNSPEC;
    __u64 bytes = wire_bytes(skb, headers);
    add(way->sent, true, way->traffic, bytes);
    add(way->received, false, way->traffic, bytes);
    return change_ends(skb, like, way) ? into(skb, way->link) : TC_ACT_SHOT;
}

/* Caches this packet's translation and destination. */
static __noinline void remember(const struct __sk_buff *skb, const struct like *like, __u32 change,
                                     const struct near *near)
{
    struct like now = {};
    __u32 headers, first = 0;
    __u32 link = near->link;
    struct pod *pod = bpf_map_lookup_elem(&pods, &like->link);
    struct pod *other = bpf_map_lookup_elem(&pods, &link);
    struct node *node = bpf_map_lookup_elem(&place, &first);
    if (!pod || !other || !node || !read_like(skb, &now, &headers))
        return;
    struct way way = {
        .since = bpf_jiffies64(),
        .change = change,
        .link = link,
        .ends = now.ends,
        .sent = pod->counter,
        .received = other->counter,
        .traffic = traffic_with(pod, node, now.ends.target),
    };
    __builtin_memcpy(way.sender, pod->mac, ETH_ALEN);
    __builtin_memcpy(way.receiver, near->mac, ETH_ALEN);
    bpf_map_update_elem(&ways, like, &way, BPF_ANY);
}
