// SPDX-License-Identifier: GPL-2.0-only OR MIT
/*
 * The tc programs for network policies, Services and traffic counters. Both attach to the node's end of each pod's
 * veth: from_pod handles what the pod sends, and to_pod what it receives. A pod without an entry in `pods` can do
 * neither. Service addresses are translated in both directions at the client pod's veth.
 */
#include "clients.h"
#include "service.h"
#include "ways.h"

#define ARP_SENDER_MAC 22
#define ARP_SENDER_IP 28

/* The egress path. It drops spoofed sources, because receivers trust the address. */
__noinline int leave(struct __sk_buff *skb)
{
    __u32 link = skb->ifindex;
    struct pod *pod = bpf_map_lookup_elem(&pods, &link);
    struct ethhdr ethernet;
    if (!pod || bpf_skb_load_bytes(skb, 0, &ethernet, sizeof(ethernet)) < 0
        || !same_mac(ethernet.h_source, pod->mac))
        return TC_ACT_SHOT;
    if (ethernet.h_proto == bpf_htons(ETH_P_ARP)) {
        __u8 mac[ETH_ALEN];
        __be32 address;
        if (bpf_skb_load_bytes(skb, ARP_SENDER_MAC, mac, sizeof(mac)) < 0
            || bpf_skb_load_bytes(skb, ARP_SENDER_IP, &address, sizeof(address)) < 0)
            return TC_ACT_SHOT;
        return same_mac(mac, pod->mac) && (address == pod->address || address == 0) ? TC_ACT_OK : TC_ACT_SHOT;
    }
    struct packet packet = {};
    __u32 first = 0;
    struct node *node = bpf_map_lookup_elem(&place, &first);
    if (!node || ethernet.h_proto != bpf_htons(ETH_P_IP) || !read_packet(skb, &packet) || packet.source != pod->address)
        return TC_ACT_SHOT;
    if (packet.target_port == bpf_htons(DNS_PORT) && is_node(node, packet.target) && asks_too_much(link))
        return refuse(link, packet.target, packet.protocol, DNS_PORT, TOO_MANY_QUESTIONS);
    struct target as = {};
    if ((packet.target & node->services_mask) == node->services || asks_node_port(link, node, &packet)) {
        if (packet.protocol != IPPROTO_TCP && packet.protocol != IPPROTO_UDP)
            return TC_ACT_SHOT;
        struct fragment fragment = fragment_of(link, &packet, true);
        struct choice choice = {};
        if (!packet.follows) {
            struct flow flow = flow_to_service(link, &packet);
            choose(link, node, &packet, &flow, &choice);
        }
        like_first_fragment(&fragment, &packet, &choice.to);
        if (!choice.to.address) /* the first fragment was not seen */
            return TC_ACT_SHOT;
        if (choice.to.address == pod->address)
            return to_itself(skb, link, &ethernet, &packet, &choice);
        as = (struct target){.address = packet.target, .port = packet.target_port};
        rewrite(skb, &packet, false, &choice.to);
    } else if (packet.protocol == IPPROTO_UDP && is_beyond_zone(node, packet.target)) {
        datagram_to_router(skb, link, &packet);
    } else if (is_error(&packet) && is_beyond_zone(node, packet.target)) {
        error_to_router(skb, link, &packet);
    }
    bool regional = peer_group(pod->project, node, packet.target);
    /* after the translation, because the endpoints of a Service can be any address */
    if (!regional && is_beyond_zone(node, packet.target) && is_blocked(packet.target))
        return refuse(link, packet.target, packet.protocol, bpf_ntohs(packet.target_port), BLOCKED_RANGE);
    int verdict = decide(link, pod, node, &packet, true, &as);
    if (verdict == TC_ACT_OK && regional) {
        skb->mark = REGION_MARK;
        add_regional(pod->counter, true, wire_bytes(skb, packet.headers));
    } else if (verdict == TC_ACT_OK) {
        add(pod->counter, true, traffic_with(pod, node, packet.target), wire_bytes(skb, packet.headers));
    }
    return verdict;
}

/* The ingress path. */
__noinline int enter(struct __sk_buff *skb, __u32 link)
{
    struct pod *pod = bpf_map_lookup_elem(&pods, &link);
    if (!pod)
        return TC_ACT_SHOT;
    if (skb->protocol == bpf_htons(ETH_P_ARP))
        return TC_ACT_OK;
    struct packet packet = {};
    __u32 first = 0;
    struct node *node = bpf_map_lookup_elem(&place, &first);
    /* A bridge floods packets for unknown destinations to all pods. */
    if (!node || skb->protocol != bpf_htons(ETH_P_IP) || !read_packet(skb, &packet) || packet.target != pod->address)
        return TC_ACT_SHOT;
    bool may_be_relayed = packet.protocol == IPPROTO_UDP && !packet.follows && is_trusted(node, packet.source);
    if (may_be_relayed && take_introduction(skb, link, node, &packet))
        return TC_ACT_SHOT;
    struct target as = {};
    if (decide(link, pod, node, &packet, false, &as) != TC_ACT_OK)
        return TC_ACT_SHOT;
    if (peer_group(pod->project, node, packet.source))
        add_regional(pod->counter, false, wire_bytes(skb, packet.headers));
    else
        add(pod->counter, false, traffic_with(pod, node, packet.source), wire_bytes(skb, packet.headers));
    if (may_be_relayed)
        find_other(link, packet.source, packet.source_port, packet.target_port, &as);
    struct fragment fragment = fragment_of(link, &packet, false);
    if (is_error(&packet))
        translate_error(skb, link, &packet);
    else
        like_first_fragment(&fragment, &packet, &as);
    if (as.address)
        rewrite(skb, &packet, true, &as);
    return TC_ACT_OK;
}

/* The libbpf of Ubuntu 22.04 does not know the newer name, "tc". */
SEC("classifier")
int from_pod(struct __sk_buff *skb)
{
    struct like like = {.link = skb->ifindex};
    __u32 headers = 0, first = 0;
    __u32 *changes_so_far = bpf_map_lookup_elem(&changes, &first);
    __u32 change = changes_so_far ? *changes_so_far : 0;
    bool may_follow = read_like(skb, &like, &headers);
    int verdict = may_follow ? follow(skb, &like, headers, change) : TC_ACT_UNSPEC;
    if (verdict != TC_ACT_UNSPEC)
        return verdict;
    verdict = leave(skb);
    __be32 address;
    if (verdict != TC_ACT_OK || skb->protocol != bpf_htons(ETH_P_IP)
        || bpf_skb_load_bytes(skb, ETH_HLEN + offsetof(struct iphdr, daddr), &address, sizeof(address)) < 0)
        return verdict;
    struct near *near = bpf_map_lookup_elem(&nearby, &address);
    if (!near)
        return TC_ACT_OK;
    if (enter(skb, near->link) != TC_ACT_OK)
        return TC_ACT_SHOT;
    if (may_follow)
        remember(skb, &like, change, near);
    bpf_skb_store_bytes(skb, offsetof(struct ethhdr, h_dest), near->mac, ETH_ALEN, 0);
    return into(skb, near->link);
}

SEC("classifier")
int to_pod(struct __sk_buff *skb)
{
    return enter(skb, skb->ifindex);
}

char LICENSE[] SEC("license") = "Dual MIT/GPL";
