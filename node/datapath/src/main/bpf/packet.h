// SPDX-License-Identifier: GPL-2.0-only OR MIT
/* Packet parsing and address rewriting. */
#pragma once
#include <linux/if_packet.h>
#include <linux/in.h>
#include <linux/ip.h>
#include <linux/pkt_cls.h>
#include <bpf/bpf_endian.h>
#include "maps.h"

#define MORE_FRAGMENTS 0x2000
#define FRAGMENT_OFFSET 0x1fff
#define TCP_LENGTH 12
#define TCP_FLAGS 13
#define TCP_CHECKSUM 16
#define UDP_LENGTH 8
#define UDP_CHECKSUM 6
#define ICMP_CHECKSUM 2
#define ICMP_LENGTH 8
#define TCP_SYN 0x02
#define TCP_ACK 0x10

struct packet {
    __be32 source, target;
    __be16 source_port, target_port;
    __be16 id;
    __u8 protocol;
    bool opens;    /* a TCP SYN without ACK */
    bool follows;  /* a later fragment, or an ICMP error */
    bool has_more; /* the first fragment of several */
    __u32 at;      /* offset of the transport header; 0 in later fragments */
    __u32 headers; /* header bytes that each GSO segment repeats */
};

static __always_inline bool read_packet(struct __sk_buff *skb, struct packet *packet)
{
    struct iphdr ip;
    if (bpf_skb_load_bytes(skb, ETH_HLEN, &ip, sizeof(ip)) < 0)
        return false;
    packet->source = ip.saddr;
    packet->target = ip.daddr;
    packet->protocol = ip.protocol;
    packet->id = ip.id;
    /* Later fragments are useless without the first, which must pass the policies. */
    if (ip.frag_off & bpf_htons(FRAGMENT_OFFSET)) {
        packet->follows = true;
        return true;
    }
    packet->has_more = ip.frag_off & bpf_htons(MORE_FRAGMENTS);
    __u32 at = ETH_HLEN + ip.ihl * 4;
    packet->at = at;
    packet->headers = at + UDP_LENGTH;
    if (ip.protocol == IPPROTO_ICMP) {
        __u8 type;
        if (bpf_skb_load_bytes(skb, at, &type, sizeof(type)) < 0)
            return false;
        /* A redirect would make the pod bypass Service translation. */
        if (type == ICMP_REDIRECT)
            return false;
        packet->follows = type == ICMP_UNREACHABLE || type == ICMP_TIME_EXCEEDED || type == ICMP_PARAMETER_PROBLEM;
        return true;
    }
    if (ip.protocol != IPPROTO_TCP && ip.protocol != IPPROTO_UDP && ip.protocol != IPPROTO_SCTP)
        return true;
    __be16 ports[2];
    if (bpf_skb_load_bytes(skb, at, ports, sizeof(ports)) < 0)
        return false;
    packet->source_port = ports[0];
    packet->target_port = ports[1];
    if (ip.protocol == IPPROTO_TCP) {
        __u8 length, flags;
        if (bpf_skb_load_bytes(skb, at + TCP_LENGTH, &length, sizeof(length)) < 0
            || bpf_skb_load_bytes(skb, at + TCP_FLAGS, &flags, sizeof(flags)) < 0)
            return false;
        packet->headers = at + (length >> 4) * 4;
        packet->opens = (flags & (TCP_SYN | TCP_ACK)) == TCP_SYN;
    }
    return true;
}

/*
 * Rewrites the source or destination. Checksums are updated incrementally, because those of GSO packets are partial.
 */
static __always_inline void rewrite(struct __sk_buff *skb, struct packet *packet, bool source, const struct target *to)
{
    __be32 address = source ? packet->source : packet->target;
    if (packet->at) {
        __be16 port = source ? packet->source_port : packet->target_port;
        bool tcp = packet->protocol == IPPROTO_TCP;
        __u32 checksum = packet->at + (tcp ? TCP_CHECKSUM : UDP_CHECKSUM);
        __u64 none_stays = tcp ? 0 : BPF_F_MARK_MANGLED_0;
        bpf_l4_csum_replace(skb, checksum, address, to->address, none_stays | BPF_F_PSEUDO_HDR | sizeof(address));
        bpf_l4_csum_replace(skb, checksum, port, to->port, none_stays | sizeof(port));
        bpf_skb_store_bytes(skb, packet->at + (source ? 0 : sizeof(port)), &to->port, sizeof(port), 0);
    }
    bpf_l3_csum_replace(skb, ETH_HLEN + offsetof(struct iphdr, check), address, to->address, sizeof(address));
    bpf_skb_store_bytes(skb, ETH_HLEN + (source ? offsetof(struct iphdr, saddr) : offsetof(struct iphdr, daddr)),
                        &to->address, sizeof(address), 0);
    if (source) {
        packet->source = to->address;
        packet->source_port = to->port;
    } else {
        packet->target = to->address;
        packet->target_port = to->port;
    }
}

/* The original headers quoted in an ICMP error. */
struct quote {
    struct iphdr ip;
    __be16 source_port, target_port;
};

static __always_inline bool read_quote(struct __sk_buff *skb, const struct packet *error, struct quote *quote)
{
    __u32 at = error->at + ICMP_LENGTH;
    return bpf_skb_load_bytes(skb, at, &quote->ip, sizeof(quote->ip)) == 0
        && bpf_skb_load_bytes(skb, at + quote->ip.ihl * 4, &quote->source_port, 2 * sizeof(__be16)) == 0;
}

/* The quoted IP header's sum is unchanged, so only the port affects the ICMP checksum. */
static __always_inline void rewrite_quote(struct __sk_buff *skb, const struct packet *error, const struct quote *quote, bool source,
                                          const struct target *to)
{
    __u32 at = error->at + ICMP_LENGTH;
    bpf_l3_csum_replace(skb, at + offsetof(struct iphdr, check), source ? quote->ip.saddr : quote->ip.daddr, to->address,
                        sizeof(to->address));
    bpf_skb_store_bytes(skb, at + (source ? offsetof(struct iphdr, saddr) : offsetof(struct iphdr, daddr)), &to->address,
                        sizeof(to->address), 0);
    bpf_l4_csum_replace(skb, error->at + ICMP_CHECKSUM, source ? quote->source_port : quote->target_port, to->port, sizeof(to->port));
    bpf_skb_store_bytes(skb, at + quote->ip.ihl * 4 + (source ? 0 : sizeof(to->port)), &to->port, sizeof(to->port), 0);
}

static __always_inline bool is_error(const struct packet *packet)
{
    return packet->follows && packet->protocol == IPPROTO_ICMP && packet->at;
}

/* Returns the size on the wire, where each GSO segment has its own headers. */
static __always_inline __u64 wire_bytes(const struct __sk_buff *skb, __u32 headers)
{
    return skb->gso_segs > 1 ? skb->len + (__u64)(skb->gso_segs - 1) * headers : skb->len;
}

static __always_inline bool same_mac(const __u8 *a, const __u8 *b)
{
    return a[0] == b[0] && a[1] == b[1] && a[2] == b[2] && a[3] == b[3] && a[4] == b[4] && a[5] == b[5];
}
