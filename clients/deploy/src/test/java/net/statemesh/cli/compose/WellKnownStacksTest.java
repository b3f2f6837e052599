// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Quantity;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import net.statemesh.api.Labels;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.ContainerSpec;
import net.statemesh.api.application.Egress;
import net.statemesh.api.application.Mounts;
import net.statemesh.images.BuildOptions;
import org.junit.jupiter.api.Test;

/** Kinds of compose file that people have, each in small. */
class WellKnownStacksTest {
    @Test
    void wordPressWithMySql() {
        Stack stack = ProjectFolder.of("""
                services:
                  blog:
                    image: wordpress:6
                    restart: always
                    ports: [{target: 80, app_protocol: http}]
                    environment: {WORDPRESS_DB_HOST: db, WORDPRESS_DB_PASSWORD: hush}
                    volumes: [pages:/var/www/html]
                  db:
                    image: mysql:8
                    restart: always
                    ports: ["3306:3306"]
                    environment: [MYSQL_PASSWORD=hush, MYSQL_DATABASE=blog]
                    volumes: [db_data:/var/lib/mysql]
                volumes: {pages: , db_data: {x-statemesh: {size: 20g, class: fast}}}
                """).stack();
        assertThat(published(stack)).containsExactly("blog:80");
        assertThat(spec(stack, "db").volumes())
                .containsExactly(new Mounts.Volume("db-data", "/var/lib/mysql", new Quantity("20Gi"), "fast", false));
        assertThat(stack.workloads()).allMatch(workload -> workload.life() == Workload.Life.RESTARTING);
        assertThat(ProjectFolder.visible(stack)).doesNotContain("hush");
    }

    @Test
    void votingBehindTwoNetworks() {
        Stack stack = ProjectFolder.of("""
                services:
                  ballot: {image: ballot:1, ports: [{target: 80, app_protocol: http}], networks: [front, back]}
                  banner: {image: banner:1, networks: [front]}
                  counter: {image: counter:1, networks: [back], deploy: {replicas: 2}}
                  queue: {image: redis:7, networks: [back]}
                networks: {front: , back: {internal: true}}
                """).stack();
        assertThat(spec(stack, "ballot"))
                .extracting(ApplicationSpec::access, ApplicationSpec::egress)
                .containsOnlyNulls();
        assertThat(spec(stack, "queue").access().from()).containsExactly("ballot", "counter");
        assertThat(spec(stack, "queue").egress()).isEqualTo(new Egress(List.of("ballot", "counter"), List.of()));
        assertThat(spec(stack, "banner").access().from()).containsExactly("ballot");
    }

    @Test
    void djangoWithPostgresAndAMigration() {
        ProjectFolder folder = ProjectFolder.of("""
                x-site: &site
                  build: {context: site, target: final, args: [PYTHON=3.13]}
                  environment: {DATABASE_URL: "postgres://site:hush@db/site"}
                services:
                  web:
                    <<: *site
                    ports: [{target: 8000, app_protocol: http}]
                    depends_on: {migrate: {condition: service_completed_successfully}}
                  migrate:
                    <<: *site
                    command: ./manage.py migrate
                    user: "1000"
                    restart: "no"
                    depends_on: {db: {condition: service_healthy}}
                  db:
                    image: postgres:17
                    healthcheck: {test: "pg_isready -U $$POSTGRES_USER", interval: 2s, start_period: 5m}
                """).file("site/Dockerfile", "");
        Stack stack = folder.stack().built(workload -> "site:1");
        assertThat(stack.workloads())
                .extracting(Workload::name, Workload::needs)
                .containsExactly(
                        tuple("db", List.of()), tuple("migrate", List.of("db")), tuple("web", List.of("migrate")));
        Path site = ProjectFolder.ROOT.resolve("site");
        assertThat(ProjectFolder.workload(stack, "web").build())
                .isEqualTo(new Build(
                        site, new BuildOptions(site.resolve("Dockerfile"), "final", Map.of("PYTHON", "3.13"))))
                .isEqualTo(ProjectFolder.workload(stack, "migrate").build());
        assertThat(spec(stack, "db").progressDeadlineSeconds()).isEqualTo(300 + 3 * (2 + 30));
        assertThat(ProjectFolder.workload(stack, "migrate").life()).isEqualTo(Workload.Life.ONCE);
        assertThat(spec(stack, "migrate").replicas()).isZero();
        assertThat(ProjectFolder.container(stack, "migrate"))
                .extracting(ContainerSpec::image, ContainerSpec::args)
                .containsExactly("site:1", List.of("./manage.py", "migrate"));
    }

    @Test
    void nginxBeforeAnApi() {
        ProjectFolder folder =
                ProjectFolder.of("""
                services:
                  proxy: {image: nginx:1.27, ports: [{target: 80, app_protocol: http}, "443:443"], depends_on: [api], volumes: ["./site.conf:/etc/nginx/conf.d/default.conf:ro"]}
                  api: {image: api:1, expose: [3000]}
                """).file("site.conf", "server { location / { proxy_pass http://api:3000$uri; } }");
        assertThat(spec(folder.stack(), "proxy").files().getFirst().content()).contains("http://api:3000$uri");
        assertThat(folder.notes()).anyMatch(note -> note.contains("resolves 'api' only once"));
        assertThat(first(folder.stack(), "api").at("/spec/clusterIP").asText()).isEqualTo("None");

        folder.override("services: {api: {x-statemesh: {fixed_address: true}}}");
        assertThat(folder.notes()).noneMatch(note -> note.contains("only once"));
        assertThat(first(folder.stack(), "api").at("/spec/ports/0/port").asInt())
                .isEqualTo(3000);
        assertThat(first(folder.stack(), "api").path("spec").has("clusterIP")).isFalse();
    }

    @Test
    void prometheusWithGrafana() {
        Stack stack = ProjectFolder.of("""
                services:
                  prometheus:
                    image: prom/prometheus
                    container_name: metrics
                    command: ["--config.file=/etc/prometheus/main.yml"]
                    ports: ["9090:9090"]
                    volumes: ["./prometheus:/etc/prometheus", "series:/prometheus"]
                  grafana: {image: grafana/grafana, ports: [{target: 3000, app_protocol: http}], environment: [GF_SECURITY_ADMIN_PASSWORD=hush]}
                volumes: {series: }
                """)
                .file("prometheus/main.yml", "scrape_configs: []")
                .stack();
        assertThat(published(stack)).containsExactly("grafana:3000");
        assertThat(ProjectFolder.workload(stack, "prometheus").reach().names())
                .containsExactly("prometheus", "metrics");
        assertThat(spec(stack, "prometheus").files())
                .extracting(Mounts.File::path)
                .containsExactly("/etc/prometheus/main.yml");
    }

    @Test
    void railsWithAWorkerOfTheSameImage() {
        Stack stack = ProjectFolder.of("""
                services:
                  app: {image: shop, build: ., links: ["cache:redis"]}
                  jobs: {image: shop, command: bundle exec sidekiq, stop_grace_period: 2m}
                  cache: {image: redis:7}
                """).file("Dockerfile", "").stack();
        assertThat(ProjectFolder.workload(stack, "jobs").build())
                .isNotNull()
                .isEqualTo(ProjectFolder.workload(stack, "app").build());
        assertThat(ProjectFolder.workload(stack, "app").needs()).containsExactly("cache");
        assertThat(ProjectFolder.workload(stack, "cache").reach().names()).containsExactly("cache", "redis");
    }

    @Test
    void minioWithABucketMadeOnceBehindWalls() {
        Stack stack = ProjectFolder.of("""
                services:
                  objects: {image: minio/minio, ports: ["9000:9000"], networks: [inner]}
                  bucket:
                    image: minio/mc
                    entrypoint: /setup.sh
                    volumes: ["./setup.sh:/setup.sh:ro"]
                    networks: [inner]
                    x-statemesh: {once: true}
                  web: {image: web:1}
                networks: {inner: {internal: true}}
                """).file("setup.sh", "mc mb").stack();
        assertThat(published(stack)).isEmpty();
        assertThat(spec(stack, "objects").access().from()).containsExactly("bucket");
        assertThat(spec(stack, "bucket").files())
                .containsExactly(new Mounts.File("/setup.sh", "mc mb", null, "0755", false));
        assertThat(ProjectFolder.workload(stack, "bucket").life()).isEqualTo(Workload.Life.ONCE);
    }

    @Test
    void kafkaWhoseBrokerHasSeveralNames() {
        Stack stack = ProjectFolder.of("""
                services:
                  Broker: {image: apache/kafka, hostname: kafka, ports: ["9092:9092"], networks: {default: {aliases: [bus]}}}
                """).stack();
        assertThat(stack.objects(stack.workloads().getFirst()))
                .extracting(object -> object.at("/metadata/name").asText() + " "
                        + object.at("/spec/selector").path(Labels.APPLICATION).asText())
                .containsExactly("broker broker", "kafka broker", "bus broker", "broker ");
    }

    @Test
    void giteaWithSshAndAVolumeThatIsThere() {
        Stack stack = ProjectFolder.of("""
                services:
                  git: {image: gitea/gitea, ports: ["222:22", {target: 3000, app_protocol: http}], volumes: ["code:/data", "/etc/timezone:/etc/timezone:ro"]}
                volumes: {code: {external: true, name: restored}}
                """).stack();
        assertThat(published(stack)).containsExactly("git:3000");
        assertThat(spec(stack, "git").volumes())
                .containsExactly(new Mounts.Volume("restored", "/data", null, null, false));
    }

    @Test
    void traefikThatWantsDockersSocketIsRefused() {
        assertThat(ProjectFolder.of("""
                services:
                  router:
                    image: traefik:3
                    volumes: ["/var/run/docker.sock:/var/run/docker.sock:ro"]
                  site: {image: site:1, labels: ["traefik.enable=true"]}
                """).stops())
                .singleElement()
                .asString()
                .startsWith("compose.yaml:4: services.router.volumes[0]: ");
    }

    @Test
    void nextcloudSharesItsVolumeAsAFileSystem() {
        Stack stack = ProjectFolder.of("""
                services:
                  cloud: {image: nextcloud:fpm, volumes: ["html:/var/www/html"]}
                  front: {image: nginx, volumes: ["html:/var/www/html:ro"]}
                volumes: {html: }
                """).stack();

        assertThat(ProjectFolder.workload(stack, "cloud").spec().shared())
                .containsExactly(new Mounts.Shared("shop-html", "/var/www/html", false));
        assertThat(ProjectFolder.workload(stack, "front").spec().shared())
                .containsExactly(new Mounts.Shared("shop-html", "/var/www/html", true));
    }

    @Test
    void nodeWithItsSourcesMountedIsDeployedWithAnOverride() {
        ProjectFolder folder = ProjectFolder.of("""
                services:
                  api: {build: ., ports: [{target: 3000, app_protocol: http}], volumes: [".:/app", /app/node_modules]}
                  mongo: {image: mongo:8, ports: ["27017:27017"]}
                """).file("Dockerfile", "");
        assertThat(folder.stops()).singleElement().asString().contains("cannot be mounted live");
        assertThat(published(
                        folder.override("services: {api: {volumes: !reset []}}").stack()))
                .containsExactly("api:3000");
    }

    private static ApplicationSpec spec(Stack stack, String name) {
        return ProjectFolder.workload(stack, name).spec();
    }

    private static JsonNode first(Stack stack, String name) {
        return stack.objects(ProjectFolder.workload(stack, name)).getFirst();
    }

    private static List<String> published(Stack stack) {
        return stack.workloads().stream()
                .flatMap(workload ->
                        workload.spec().entrypoints().stream().map(entry -> workload.name() + ":" + entry.port()))
                .toList();
    }
}
