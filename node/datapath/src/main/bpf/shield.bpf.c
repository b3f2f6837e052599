// SPDX-License-Identifier: GPL-2.0-only OR MIT
/*
 * An XDP filter on a machine's external interface, which runs before the kernel's network stack. It inspects only
 * packets for the router's ports. All others pass, including those that it cannot parse. The map layouts must match
 * Shield in Java.
 */
#include <stdbool.h>
#include <linux/bpf.h>
#include <linux/if_ether.h>
#include <linux/in.h>
#include <linux/ip.h>
#include <linux/ipv6.h>
#include <linux/tcp.h>
#include <linux/udp.h>
#include <bpf/bpf_endian.h>
#include <bpf/bpf_helpers.h>

#define MAX_PORTS 2048
#define MAX_BLOCKED 65536
#define MAX_CLIENTS 262144
#define MAX_TCP_WORDS 15
#define FRAGMENT_OFFSET 0x1fff
#define DONT_FRAGMENT 0x4000
#define HOPS 64
#define DNS_PORT 53
#define OPTION_MSS 0x0204
#define BURST_NANOS 1000000000ULL

enum outcome { PASSED, MALFORMED, BLOCKED, REFLECTED, OVER_RATE, COOKIE, OUTCOMES };

/* An IPv4 address is written as ::ffff:a.b.c.d. */
struct source {
    __u32 bits;
    __be32 address[4];
};

struct client {
    __be32 prefix[3];
};

struct {
    __uint(type, BPF_MAP_TYPE_HASH);
    __uint(max_entries, MAX_PORTS);
    __type(key, __be16);
    __type(value, __u64); /* nanoseconds that a packet costs its client; 0: no limit */
} ports SEC(".maps");

struct {
    __uint(type, BPF_MAP_TYPE_LPM_TRIE);
    __uint(max_entries, MAX_BLOCKED);
    __uint(map_flags, BPF_F_NO_PREALLOC);
    __type(key, struct source);
    __type(value, __u8);
} blocked SEC(".maps");

struct {
    __uint(type, BPF_MAP_TYPE_LRU_HASH);
    __uint(max_entries, MAX_CLIENTS);
    __type(key, struct client);
    __type(value, __u64); /* when its bucket is full again (GCRA) */
} clients SEC(".maps");

struct {
    __uint(type, BPF_MAP_TYPE_PERCPU_ARRAY);
    __uint(max_entries, OUTCOMES);
    __type(key, __u32);
    __type(value, __u64);
} outcomes SEC(".maps");

/* Holds a SYN with its options, and later the SYN-ACK. */
union segment {
    struct tcphdr tcp;
    __be32 words[MAX_TCP_WORDS];
};

#define ANSWER_WORDS 6

static __always_inline int count(__u32 outcome, int action)
{
    __u64 *packets = bpf_map_lookup_elem(&outcomes, &outcome);
    if (packets)
        *packets += 1;
    return action;
}

/*
 * Matches the source ports of services used for amplification attacks. No client uses them, but name servers may query
 * each other from port 53.
 */
static __always_inline bool is_reflection(const struct udphdr *udp)
{
    switch (bpf_ntohs(udp->source)) {
    case 19:    /* chargen */
    case 111:   /* portmap */
    case 123:   /* NTP */
    case 161:   /* SNMP */
    case 389:   /* CLDAP */
    case 1900:  /* SSDP */
    case 11211: /* memcached */
        return true;
    case DNS_PORT:
        return udp->dest != udp->source;
    default:
        return false;
    }
}

static __always_inline bool is_malformed(const struct tcphdr *tcp)
{
    return tcp->doff < sizeof(*tcp) / 4 || (tcp->syn && (tcp->fin || tcp->rst)) || !(tcp->syn || tcp->ack || tcp->rst);
}

/* A race between CPUs lets one extra packet through. */
static __always_inline bool is_over_rate(const struct source *source, bool is_v4, __u64 cost)
{
    struct client client = {{source->address[0], source->address[1], is_v4 ? source->address[3] : 0}};
    __u64 now = bpf_ktime_get_ns();
    __u64 *known = bpf_map_lookup_elem(&clients, &client);
    __u64 full_at = (known && *known > now ? *known : now) + cost;
    if (full_at - now > BURST_NANOS)
        return true;
    if (known)
        *known = full_at;
    else
        bpf_map_update_elem(&clients, &client, &full_at, BPF_ANY);
    return false;
}

static __always_inline __u16 fold(__u32 sum)
{
    sum = (sum & 0xffff) + (sum >> 16);
    return ~(sum + (sum >> 16));
}

/*
 * Returns the kernel's SYN cookie, which exists only while the listener's SYN queue is full. Otherwise the result is
 * negative and the SYN passes, keeping the window scaling that this cookie cannot encode.
 */
static __always_inline __s64 cookie_for(struct xdp_md *ctx, struct bpf_sock_tuple *tuple, __u32 tuple_bytes, void *ip, __u32 ip_bytes,
                                        const struct tcphdr *tcp, union segment *copy)
{
    void *end = (void *)(long)ctx->data_end;
    __u32 words = tcp->doff;
#pragma unroll
    for (__u32 i = 0; i < MAX_TCP_WORDS; i++) {
        const __be32 *word = (const __be32 *)tcp + i;
        if (i >= words)
            break;
        if ((void *)(word + 1) > end)
            return -1;
        copy->words[i] = *word;
    }
    struct bpf_sock *listener = bpf_skc_lookup_tcp(ctx, tuple, tuple_bytes, BPF_F_CURRENT_NETNS, 0);
    if (!listener)
        return -1;
    __u32 bytes = words * 4;
    asm volatile("" : "+r"(bytes)); /* makes the verifier see the bounds on this register */
    __s64 cookie = bytes < sizeof(*tcp) || bytes > sizeof(*copy) ? -1 : bpf_tcp_gen_syncookie(listener, ip, ip_bytes, &copy->tcp, bytes);
    bpf_sk_release(listener);
    return cookie;
}

/* Turns the SYN into its SYN-ACK. The order of the addresses does not affect the checksum. */
static __always_inline void turn(union segment *segment, __s64 cookie, __be32 *addresses, __u32 address_bytes)
{
    struct tcphdr syn = segment->tcp;
    segment->tcp = (struct tcphdr){
        .source = syn.dest, .dest = syn.source, .seq = bpf_htonl((__u32)cookie), .ack_seq = bpf_htonl(bpf_ntohl(syn.seq) + 1),
        .doff = ANSWER_WORDS, .syn = 1, .ack = 1, .window = 0xffff};
    segment->words[ANSWER_WORDS - 1] = bpf_htonl(OPTION_MSS << 16 | (__u16)(cookie >> 32));
    __u32 sum = bpf_csum_diff(0, 0, addresses, address_bytes, bpf_htons(IPPROTO_TCP + ANSWER_WORDS * 4));
    segment->tcp.check = fold(bpf_csum_diff(0, 0, segment->words, ANSWER_WORDS * 4, sum));
}

static __always_inline int send_back(struct xdp_md *ctx, const void *ip, __u32 ip_bytes, const union segment *segment)
{
    int bytes = ETH_HLEN + ip_bytes + ANSWER_WORDS * 4;
    if (bpf_xdp_adjust_tail(ctx, bytes - (int)(ctx->data_end - ctx->data)))
        return count(PASSED, XDP_PASS);
    struct ethhdr *ethernet = (void *)(long)ctx->data;
    if ((void *)ethernet + bytes > (void *)(long)ctx->data_end)
        return XDP_ABORTED;
    struct ethhdr came = *ethernet;
    __builtin_memcpy(ethernet->h_source, came.h_dest, ETH_ALEN);
    __builtin_memcpy(ethernet->h_dest, came.h_source, ETH_ALEN);
    __builtin_memcpy(ethernet + 1, ip, ip_bytes);
    __builtin_memcpy((void *)(ethernet + 1) + ip_bytes, segment, ANSWER_WORDS * 4);
    return count(COOKIE, XDP_TX);
}

static __always_inline int answer_v4(struct xdp_md *ctx, struct iphdr *ip, const struct tcphdr *tcp)
{
    struct bpf_sock_tuple tuple = {.ipv4 = {ip->saddr, ip->daddr, tcp->source, tcp->dest}};
    union segment segment = {};
    __s64 cookie = cookie_for(ctx, &tuple, sizeof(tuple.ipv4), ip, sizeof(*ip), tcp, &segment);
    if (cookie < 0)
        return count(PASSED, XDP_PASS);
    struct iphdr back = {
        .version = 4, .ihl = sizeof(back) / 4, .tot_len = bpf_htons(sizeof(back) + ANSWER_WORDS * 4), .frag_off = bpf_htons(DONT_FRAGMENT),
        .ttl = HOPS, .protocol = IPPROTO_TCP, .saddr = tuple.ipv4.daddr, .daddr = tuple.ipv4.saddr};
    back.check = fold(bpf_csum_diff(0, 0, (__be32 *)&back, sizeof(back), 0));
    turn(&segment, cookie, &back.saddr, 2 * sizeof(back.saddr));
    return send_back(ctx, &back, sizeof(back), &segment);
}

static __always_inline int answer_v6(struct xdp_md *ctx, struct ipv6hdr *ip, const struct tcphdr *tcp)
{
    struct ipv6hdr back = {
        .version = 6, .payload_len = bpf_htons(ANSWER_WORDS * 4), .nexthdr = IPPROTO_TCP, .hop_limit = HOPS, .saddr = ip->daddr, .daddr = ip->saddr};
    struct bpf_sock_tuple tuple = {.ipv6 = {.sport = tcp->source, .dport = tcp->dest}};
    __builtin_memcpy(tuple.ipv6.saddr, &back.daddr, sizeof(back.daddr));
    __builtin_memcpy(tuple.ipv6.daddr, &back.saddr, sizeof(back.saddr));
    union segment segment = {};
    __s64 cookie = cookie_for(ctx, &tuple, sizeof(tuple.ipv6), ip, sizeof(*ip), tcp, &segment);
    if (cookie < 0)
        return count(PASSED, XDP_PASS);
    turn(&segment, cookie, (__be32 *)&back.saddr, 2 * sizeof(back.saddr));
    return send_back(ctx, &back, sizeof(back), &segment);
}

/* Runs the cheapest checks first. Per-source state is kept only if a rate limit is set. */
static __always_inline int judge(struct xdp_md *ctx, void *ip, bool is_v4, __u8 protocol, void *transport, const struct source *source)
{
    void *end = (void *)(long)ctx->data_end;
    struct udphdr *udp = transport; /* TCP has its ports in the same place */
    struct tcphdr *tcp = transport;
    if ((protocol != IPPROTO_TCP && protocol != IPPROTO_UDP) || (void *)(udp + 1) > end)
        return XDP_PASS;
    __be16 port = udp->dest;
    __u64 *cost = bpf_map_lookup_elem(&ports, &port);
    if (!cost)
        return XDP_PASS;
    if (bpf_map_lookup_elem(&blocked, source))
        return count(BLOCKED, XDP_DROP);
    if (protocol == IPPROTO_UDP && is_reflection(udp))
        return count(REFLECTED, XDP_DROP);
    if (*cost && is_over_rate(source, is_v4, *cost))
        return count(OVER_RATE, XDP_DROP);
    if (protocol == IPPROTO_UDP)
        return count(PASSED, XDP_PASS);
    if ((void *)(tcp + 1) > end || is_malformed(tcp))
        return count(MALFORMED, XDP_DROP);
    if (!tcp->syn || tcp->ack)
        return count(PASSED, XDP_PASS);
    return is_v4 ? answer_v4(ctx, ip, tcp) : answer_v6(ctx, ip, tcp);
}

SEC("xdp")
int shield(struct xdp_md *ctx)
{
    void *end = (void *)(long)ctx->data_end;
    struct ethhdr *ethernet = (void *)(long)ctx->data;
    struct iphdr *v4 = (void *)(ethernet + 1);
    struct ipv6hdr *v6 = (void *)(ethernet + 1);
    struct source source = {.bits = 128};
    if ((void *)(v4 + 1) > end)
        return XDP_PASS;
    if (ethernet->h_proto == bpf_htons(ETH_P_IP) && v4->ihl >= sizeof(*v4) / 4 && !(v4->frag_off & bpf_htons(FRAGMENT_OFFSET))) {
        source.address[2] = bpf_htonl(0xffff);
        source.address[3] = v4->saddr;
        return judge(ctx, v4, true, v4->protocol, (void *)v4 + v4->ihl * 4, &source);
    }
    if (ethernet->h_proto == bpf_htons(ETH_P_IPV6) && (void *)(v6 + 1) <= end) {
        __builtin_memcpy(source.address, &v6->saddr, sizeof(source.address));
        return judge(ctx, v6, false, v6->nexthdr, v6 + 1, &source);
    }
    return XDP_PASS;
}

char LICENSE[] SEC("license") = "Dual MIT/GPL";
