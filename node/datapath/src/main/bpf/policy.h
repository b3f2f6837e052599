// SPDX-License-Identifier: GPL-2.0-only OR MIT
/* Network policy enforcement and connection tracking. */
#pragma once
#include "perimeter.h"
#include "region.h"
#include "share.h"

#define MAX_RULES 256
#define DNS_PORT 53
#define TCP_IDLE_NS (6 * 3600 * SECOND_NS)
#define OTHER_IDLE_NS (180 * SECOND_NS)

/* Any machine of the zone. */
static __always_inline bool is_node(const struct node *node, __be32 address)
{
    return address == node->gateway || (address & node->nodes_mask) == node->nodes;
}

/* This node, which sends probes, and the control machines and routers. Other nodes belong to other operators. */
static __always_inline bool is_trusted(const struct node *node, __be32 address)
{
    return address == node->gateway || address == node->address || (address & node->trusted_mask) == node->trusted;
}

static __always_inline bool is_beyond_zone(const struct node *node, __be32 address)
{
    return (address & node->zone_mask) != node->zone && !is_node(node, address);
}

/*
 * Whether a ruleset allows traffic with a remote address on a port. It is not static, so that the verifier checks it
 * once instead of once per call path.
 */
__noinline int allows(__u64 project, __u64 ruleset, __u32 remote, __u32 protocol, __u32 port)
{
    if (ruleset == 0)
        return 1;
    __u32 first = 0;
    struct node *node = bpf_map_lookup_elem(&place, &first);
    if (!node)
        return 0;
    struct identity *found = bpf_map_lookup_elem(&groups, &remote);
    __u64 peer = peer_group(project, node, remote);
    __u64 group = found ? found->group : peer;
    bool outside = !peer && ((remote & node->zone_mask) != node->zone || is_node(node, remote));
    for (__u32 i = 0; i < MAX_RULES; i++) {
        struct rule_key key = {.ruleset = ruleset, .index = i};
        struct rule *rule = bpf_map_lookup_elem(&rules, &key);
        if (!rule)
            return 0;
        if (rule->protocol != 0 && (rule->protocol != protocol || port < rule->from || port > rule->to))
            continue;
        if (rule->peer == EVERYONE)
            return 1;
        if (rule->peer == PODS) {
            struct member member = {.set = rule->set, .group = group};
            if (bpf_map_lookup_elem(&members, &member))
                return 1;
        }
        /* An ipBlock never matches a pod, so it cannot connect two projects. */
        if (rule->peer == OUTSIDE && outside && (remote & rule->mask) == rule->block)
            return 1;
    }
    return 0;
}

static __always_inline int refuse(__u32 link, __be32 remote, __u8 protocol, __u16 port, enum refused why)
{
    struct refusal refusal = {.link = link, .remote = remote, .port = port, .protocol = protocol, .why = why};
    __u64 one = 1;
    __u64 *count = bpf_map_lookup_elem(&refusals, &refusal);
    if (count)
        __sync_fetch_and_add(count, 1);
    else
        bpf_map_update_elem(&refusals, &refusal, &one, BPF_ANY);
    return TC_ACT_SHOT;
}

/*
 * Whether the pod may reach the API server through its Service. Policies may name either the Service's port or the
 * server's, which their authors cannot know.
 */
static __always_inline bool asks_api(const struct pod *pod, const struct node *node, const struct flow *flow, const struct target *as)
{
    return pod->reaches_api && as->address == node->api && flow->protocol == IPPROTO_TCP
        && (allows(pod->project, pod->egress, flow->remote, IPPROTO_TCP, bpf_ntohs(as->port))
            || allows(pod->project, pod->egress, flow->remote, IPPROTO_TCP, bpf_ntohs(flow->remote_port)));
}

/*
 * Returns the tc verdict for a packet. For egress, `as` is the Service that the pod addressed. For ingress, it is set
 * to the Service from which the pod expects the reply.
 */
static __always_inline int decide(__u32 link, const struct pod *pod, const struct node *node, const struct packet *packet,
                                  bool outgoing, struct target *as)
{
    if (packet->follows)
        return TC_ACT_OK;
    struct flow flow = {
        .link = link,
        .remote = outgoing ? packet->target : packet->source,
        .local_port = outgoing ? packet->source_port : packet->target_port,
        .remote_port = outgoing ? packet->target_port : packet->source_port,
        .protocol = packet->protocol,
    };
    struct state state = {.last = bpf_ktime_get_ns()};
    struct state *known = recall(&flows, &older_flows, &flow);
    if (known && !packet->opens
        && state.last - known->last < (packet->protocol == IPPROTO_TCP ? TCP_IDLE_NS : OTHER_IDLE_NS)
        && (!outgoing || (known->as.address == as->address && known->as.port == as->port))) {
        if (state.last - known->last > SECOND_NS)
            known->last = state.last;
        *as = known->as;
        return TC_ACT_OK;
    }
    __u16 port = bpf_ntohs(packet->target_port);
    bool allowed;
    if (is_trusted(node, flow.remote)) {
        /* Pods need only ICMP, DNS and the API here. Port 0 rejects connections to Services without endpoints. */
        allowed = !outgoing || packet->protocol == IPPROTO_ICMP || (port == 0 && as->address)
            || (port == DNS_PORT && (packet->protocol == IPPROTO_UDP || packet->protocol == IPPROTO_TCP))
            || asks_api(pod, node, &flow, as);
    } else if (is_node(node, flow.remote)) {
        allowed = !outgoing && allows(pod->project, pod->ingress, flow.remote, packet->protocol, port);
    } else {
        allowed = allows(pod->project, outgoing ? pod->egress : pod->ingress, flow.remote, packet->protocol, port);
        /* A connection evicted from `flows` continues if either side could open it now. */
        if (!allowed && packet->protocol == IPPROTO_TCP && !packet->opens)
            allowed = allows(pod->project, outgoing ? pod->ingress : pod->egress, flow.remote, packet->protocol,
                             bpf_ntohs(packet->source_port));
    }
    if (!allowed)
        return refuse(link, flow.remote, packet->protocol, port, outgoing ? OUTGOING : INCOMING);
    if (outgoing && is_beyond_zone(node, flow.remote) && !peer_group(pod->project, node, flow.remote)) {
        if (is_blocked_mail(node, packet))
            return refuse(link, flow.remote, packet->protocol, port, BLOCKED_MAIL);
        /* one record for each pod, so that a scan does not evict the records of others */
        if (connects_too_often(link, node))
            return refuse(link, 0, 0, 0, TOO_MANY_CONNECTIONS);
    }
    if (outgoing)
        state.as = *as;
    store(&flows, &flow, &state);
    return TC_ACT_OK;
}
