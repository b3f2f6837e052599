// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.compose;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Reports the keys of the Compose Specification that a zone does not support, as errors or as notes. It is applied only
 * to the top level, the selected services and what they use.
 */
final class Unsupported {
    /** The columns are: mapping, keys (with harmless values after =), stop or note, reason, remedy. */
    private static final String TABLE = """
            services.* | privileged devices device_cgroup_rules use_api_socket userns_mode cgroup=private cgroup_parent \
            | stop | containers cannot have privileged access to nodes, which other projects share | remove the key, or the service
            services.* | cap_add=CHOWN,DAC_OVERRIDE,FOWNER,FSETID,KILL,NET_BIND_SERVICE,SETFCAP,SETGID,SETPCAP,SETUID,SYS_CHROOT \
            | stop | containers have Docker's default capabilities except NET_RAW, MKNOD and AUDIT_WRITE, and cannot add any | remove the key
            services.* | network_mode=bridge,default pid ipc=private,shareable uts volumes_from \
            | stop | a service cannot share a namespace with a node or another service | let services reach each other by name
            services.* | extra_hosts dns dns_search dns_opt external_links \
            | stop | name resolution cannot be changed | use service names or public DNS names
            services.* | sysctls | stop | kernel parameters cannot be changed | remove the key
            services.* | group_add | stop | a container has one group | name it in 'user'
            services.* | pre_start post_start pre_stop | stop | hooks are not run | put them into the command
            services.* | platform=linux/amd64,linux/x86_64,linux,amd64 | stop | nodes are linux/amd64 | remove the key
            services.* | gpus runtime=runc isolation=default credential_spec provider models \
            | stop | nodes run plain Linux containers | remove the key, or the service
            services.* | cap_drop read_only security_opt=no-new-privileges,no-new-privileges:true,no-new-privileges=true \
            | note | ignored: containers have a writable root, the usual capabilities and seccomp profile, and gain no privileges |
            services.* | init | note | ignored: the command is process 1, and has to handle SIGTERM itself |
            services.* | tty stdin_open | note | ignored: the command has no terminal and no input | statemesh apps exec
            services.* | logging | note | ignored: nodes store and rotate container logs | statemesh apps logs
            services.* | labels label_file | note | ignored: nothing in a zone reads container labels |
            services.* | pull_policy=missing,if_not_present,build \
            | note | ignored: a deploy follows a tag that has moved, and a restart does not | name a digest to keep the content
            services.* | shm_size | note | ignored: /dev/shm has 64 MiB |
            services.* | domainname mac_address | note | ignored: the zone assigns names and addresses |
            services.* | ulimits pids_limit memswap_limit mem_swappiness oom_kill_disable oom_score_adj blkio_config storage_opt \
            cpu_count cpu_percent cpu_shares cpu_period cpu_quota cpu_rt_period cpu_rt_runtime cpuset \
            | note | ignored: only the 'cpus' and 'memory' limits apply |
            services.*.build | dockerfile_inline | stop | inline Dockerfiles are not supported | save it, and name it in 'dockerfile'
            services.*.build | additional_contexts secrets ssh privileged entitlements extra_hosts platforms=linux/amd64 \
            | stop | a build supports only a context, a target and arguments | build the image elsewhere, and name it in 'image'
            services.*.build | labels network no_cache no_cache_filter pull shm_size ulimits isolation | note | ignored in the build |
            services.*.volumes[] | image | stop | an image cannot be mounted as a volume | copy its files in the Dockerfile
            services.*.volumes[].volume | subpath | stop | a volume is mounted whole | use a volume for each folder
            services.*.networks.* | ipv4_address ipv6_address link_local_ips \
            | stop | a replica gets its address from its node | remove the key, and use the name of the service
            services.*.networks.* | mac_address interface_name driver_opts | note | ignored: a replica has one network interface |
            services.*.deploy | mode=replicated | stop | a service has a number of replicas | write 'replicas'
            services.*.deploy | placement | stop | nodes of a zone have other names and labels | remove the key
            services.*.deploy | labels endpoint_mode rollback_config | note | ignored: it is for Swarm |
            services.*.deploy.resources.limits | pids | note | ignored: only the 'cpus' and 'memory' limits apply |
            services.*.deploy.resources.reservations | devices generic_resources \
            | stop | containers get no devices of nodes | remove the key, or the service
            services.*.deploy.restart_policy | delay max_attempts window | note | ignored: restarts use exponential backoff without a limit |
            services.*.deploy.update_config | parallelism=1 delay failure_action=rollback monitor max_failure_ratio \
            | note | ignored: replicas are replaced one by one, and a release that fails is rolled back |
            volumes.* | driver=local driver_opts | stop | volume drivers are not supported | remove the key; x-statemesh takes 'size' and 'class'
            networks.* | driver=bridge,overlay driver_opts ipam enable_ipv4=true enable_ipv6 \
            | note | ignored: a network only controls which services can reach each other |
            secrets.* | driver driver_opts template_driver | stop | a secret is a file or a variable | write 'file' or 'environment'
            configs.* | external template_driver | stop | a config is a file, a variable or a text | write 'file' or 'content'
            : | models | stop | Docker Model Runner is not supported | run one as a service
            """;

    private record Rule(String mapping, String key, Set<String> harmless, boolean stops, String why, String next) {
        boolean allows(Value value) {
            return value.fields().isEmpty()
                    && value.kind() != Value.Kind.LIST
                    && (value.text().isEmpty()
                            || value.isFalse()
                            || harmless.contains(value.text().replaceFirst("^CAP_", "")));
        }
    }

    private static final List<Rule> RULES =
            TABLE.lines().flatMap(Unsupported::rules).toList();

    private Unsupported() {}

    static List<String> keysOf(String mapping) {
        return RULES.stream()
                .filter(rule -> rule.mapping().equals(mapping))
                .map(Rule::key)
                .toList();
    }

    /** Checks a value and its children. {@code pattern} is the value's path, such as {@code services.*}. */
    static void check(Value value, String pattern, Findings findings) {
        for (Rule rule : RULES) {
            Value given = value.get(rule.key());
            if (rule.mapping().equals(pattern) && !given.each().stream().allMatch(rule::allows)) {
                if (rule.stops()) {
                    findings.stop(given, rule.why(), rule.next());
                } else {
                    findings.note(given, rule.why(), rule.next());
                }
            }
        }
        if (!pattern.isEmpty()) {
            value.items().forEach(item -> check(item, pattern + "[]", findings));
            value.fields()
                    .forEach((name, field) ->
                            check(field, pattern + (pattern.endsWith(".networks") ? ".*" : "." + name), findings));
        }
    }

    private static Stream<Rule> rules(String row) {
        List<String> cells = Stream.of(row.split("\\|", -1)).map(String::strip).toList();
        return Stream.of(cells.get(1).split(" ", -1))
                .map(key -> key.split("=", 2))
                .map(key -> new Rule(
                        cells.get(0).replace(":", ""),
                        key[0],
                        key.length == 1 ? Set.of() : Set.of(key[1].split(",", -1)),
                        cells.get(2).equals("stop"),
                        cells.get(3),
                        cells.get(4)));
    }
}
