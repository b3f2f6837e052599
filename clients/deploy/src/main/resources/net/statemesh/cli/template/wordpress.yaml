# SPDX-License-Identifier: Apache-2.0
x-template:
  title: WordPress
  description: Websites and blogs, with MariaDB.
  notes: Sign in at /wp-admin as admin, with the generated ADMIN_PASSWORD.
  secrets: [ADMIN_PASSWORD, DB_PASSWORD, DB_ROOT_PASSWORD]

services:
  ${INSTANCE}:
    image: wordpress:7-apache
    restart: always
    # Apache starts only after the installation. WordPress can exit with 0 after an error, so the output decides.
    entrypoint: [docker-ensure-installed.sh, /bin/sh, -ec]
    command:
      - |
        result=$$(su -p www-data -s /bin/sh -c /usr/local/bin/php <<'PHP'
        <?php
        define('WP_INSTALLING', true);
        define('WP_SITEURL', getenv('SITE_URL'));
        $$_SERVER['HTTP_HOST'] = parse_url(WP_SITEURL, PHP_URL_HOST);
        require '/var/www/html/wp-load.php';
        require_once ABSPATH . 'wp-admin/includes/upgrade.php';
        add_filter('pre_wp_mail', '__return_false');
        if (!is_blog_installed()) {
            wp_install('WordPress', 'admin', 'admin@example.com', true, '', getenv('ADMIN_PASSWORD'));
        }
        echo PHP_EOL, is_blog_installed() ? 'WordPress is installed.' : 'The installation failed.', PHP_EOL;
        PHP
        ) || true
        echo "$$result"
        echo "$$result" | grep -qxF 'WordPress is installed.'
        unset ADMIN_PASSWORD
        exec apache2-foreground
    ports:
      - {target: 80, app_protocol: http}
    depends_on:
      ${INSTANCE}-db: {condition: service_healthy}
    environment:
      WORDPRESS_DB_HOST: ${INSTANCE}-db
      WORDPRESS_DB_NAME: wordpress
      WORDPRESS_DB_USER: wordpress
      WORDPRESS_DB_PASSWORD: ${DB_PASSWORD}
      SITE_URL: ${PUBLIC_URL}
      ADMIN_PASSWORD: ${ADMIN_PASSWORD}
    volumes:
      - files:/var/www/html
    mem_limit: 512m
    mem_reservation: 256m
    healthcheck:
      test: curl -fsS -o /dev/null http://127.0.0.1/wp-includes/images/blank.gif
      interval: 10s
      timeout: 5s
      start_period: 2m
  ${INSTANCE}-db:
    image: mariadb:12.3
    restart: always
    environment:
      MARIADB_DATABASE: wordpress
      MARIADB_USER: wordpress
      MARIADB_PASSWORD: ${DB_PASSWORD}
      MARIADB_ROOT_PASSWORD: ${DB_ROOT_PASSWORD}
    volumes:
      - data:/var/lib/mysql
    mem_limit: 512m
    mem_reservation: 256m
    healthcheck:
      test: healthcheck.sh --connect --innodb_initialized
      interval: 10s
      timeout: 5s
      start_period: 2m

volumes:
  files:
    x-statemesh: {size: 2g}
  data:
    x-statemesh: {size: 2g}
