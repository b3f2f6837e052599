// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.router;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import net.statemesh.machine.FreePorts;

/**
 * HAProxy with what the router does: as many threads, the same certificate, headers, balancing, retries and timeouts. Its log goes
 * to a ring in memory, the cheapest it has; its counters are always on.
 */
final class HaProxy {
    private HaProxy() {}

    /**
     * @param folder empty; gets the configuration
     * @param certificate PEM file with chain and key
     */
    static ProxyProcess start(Path folder, Site site, Path certificate, int threads) throws IOException {
        int plainPort = FreePorts.one();
        int tlsPort = FreePorts.one();
        Path map = Files.writeString(folder.resolve("routes.map"), map(site));
        String text = """
                global
                  nbthread %1$d
                  maxconn 16384
                  no strict-limits
                  log ring@access local0
                  stats socket %2$s/admin.sock level admin
                  ssl-default-bind-options ssl-min-ver TLSv1.2
                  ssl-default-bind-ciphersuites TLS_AES_128_GCM_SHA256:TLS_AES_256_GCM_SHA384

                ring access
                  format rfc5424
                  size 4194304

                defaults
                  mode http
                  log global
                  option httplog
                  retries 3
                  retry-on conn-failure empty-response
                  option redispatch 1
                  http-reuse always
                  timeout connect 2s
                  timeout client 75s
                  timeout http-request 10s
                  timeout http-keep-alive 75s
                  timeout server 60s
                  timeout tunnel 1h

                frontend web
                  bind 127.0.0.1:%3$d
                  bind 127.0.0.1:%4$d ssl crt %5$s alpn h2,http/1.1
                  unique-id-format %%{+X}o%%Ts%%pid%%rt%%ci%%cp
                  unique-id-header X-Request-Id
                  http-request del-header X-Forwarded- -m beg
                  http-request del-header Forwarded
                  http-request del-header X-Real-IP
                  http-request set-header X-Forwarded-For %%[src]
                  http-request set-header X-Forwarded-Proto https if { ssl_fc }
                  http-request set-header X-Forwarded-Proto http if !{ ssl_fc }
                  http-request set-header X-Forwarded-Port %%[dst_port]
                  http-request set-header X-Forwarded-Host %%[req.hdr(host)]
                  stick-table type binary len 20 size 100k expire 10s store http_req_rate(1s)
                  http-request deny unless { src 127.0.0.0/8 198.18.0.0/24 }
                  http-request track-sc0 base32+src
                  http-request deny deny_status 429 if { sc_http_req_rate(0) gt 1000000 }
                  http-request deny deny_status 413 if { req.hdr_val(content-length) gt 1000000 }
                  http-request set-header X-Tenant bench
                  http-response set-header X-Frame-Options DENY
                  use_backend %%[base,map_beg(%6$s)]

                """.formatted(threads, folder, plainPort, tlsPort, certificate, map) + backends(site);
        return run(folder, text, plainPort, tlsPort);
    }

    /** One that reads the name in TLS and passes the bytes on, inside the kernel where it can. */
    static ProxyProcess passing(Path folder, String host, int backPort, int threads) throws IOException {
        int port = FreePorts.one();
        return run(folder, """
                global
                  nbthread %d
                  no strict-limits
                listen passing
                  bind 127.0.0.1:%d
                  option splice-auto
                  timeout connect 2s
                  timeout client 1h
                  timeout server 1h
                  tcp-request inspect-delay 10s
                  tcp-request content accept if { req.ssl_sni %s }
                  tcp-request content reject
                  server r0 127.0.0.1:%d
                """.formatted(threads, port, host, backPort), 0, port);
    }

    private static ProxyProcess run(Path folder, String text, int plainPort, int tlsPort) throws IOException {
        Path configuration = Files.writeString(folder.resolve("haproxy.cfg"), text);
        Process process = new ProcessBuilder(List.of(Programs.path("haproxy"), "-db", "-f", configuration.toString()))
                .inheritIO()
                .start();
        ProxyProcess.awaitListening(process, tlsPort);
        return new ProxyProcess("haproxy", process, plainPort, tlsPort);
    }

    private static String map(Site site) {
        StringBuilder map = new StringBuilder();
        for (int i = 0; i < site.applications(); i++) {
            map.append("%1$s%3$s/ %2$s\n%1$s%4$s/ %2$s\n"
                    .formatted(site.host(i), site.name(i), Site.PATH, Site.OTHER_PATH));
        }
        return map.toString();
    }

    private static String backends(Site site) {
        StringBuilder backends = new StringBuilder();
        for (int i = 0; i < site.applications(); i++) {
            backends.append("backend %s\n  balance roundrobin\n".formatted(site.name(i)));
            for (int replica = 0; replica < site.replicas(); replica++) {
                backends.append("  server r%d %s:%d\n".formatted(replica, site.address(i, replica), site.port()));
            }
        }
        return backends.toString();
    }
}
