// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.source.folder.SourceFolder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServerCodeTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            send.php             | <?php
            contact form/Mail.PHP | <?php
            cgi-bin/count        | echo
            Default.aspx         | page
            server.js            | const express = require('express')
            api/index.mjs        | http.createServer(handle)
            app.py               | from flask import Flask
            app.rb               | require 'sinatra'
            main.go              | import "net/http"
            tls/site.key         | -----BEGIN PRIVATE KEY-----
            production.env       | DB_PASSWORD=hush
            """)
    void serverCodeBesideAnIndexStopsTheDeployUntilTheUserDecides(String path, String text) {
        Project project = Project.of("index.html", "", path, text);
        assertThatThrownBy(project::plan).isInstanceOfSatisfying(StateMeshException.class, e -> {
            assertThat(e.code()).isEqualTo(SourceErrors.SERVER_CODE);
            assertThat(e.evidence()).containsExactly("found " + path);
        });
        project.kind = SourceKind.PAGES;
        assertThat(project.plan().notes()).singleElement().asString().contains(path);
    }

    @Test
    void theFileThatTheStartScriptRunsIsServerCode() {
        assertThatThrownBy(Project.node("{'scripts': {'start': 'node web'}}", "index.html", "", "web.js", "")::plan)
                .isInstanceOfSatisfying(
                        StateMeshException.class, e -> assertThat(e.next()).contains("--as node runs the server code"));
    }

    @Test
    void browserScriptsToolsAndDependenciesAreNot() {
        Project project = Project.of(
                "index.html", "", "app.js", "fetch('/a')", "resize.py", "import os", "node_modules/a/a.php", "");
        assertThat(project.plan().kind()).isEqualTo(SourceKind.PAGES);
    }

    @Test
    void pagesWithAFormHandlerRunUnderPhp() {
        Project project = Project.of("index.html", "", "send.php", "<?php");
        project.kind = SourceKind.PHP;
        assertThat(project.steps().dockerfile()).contains("'DocumentRoot /app'", "x-httpd-php");
    }

    @Test
    void onlyFilesThatWouldBePublishedCount(@TempDir Path path) throws IOException {
        Files.writeString(path.resolve("index.html"), "");
        Files.writeString(path.resolve(".gitignore"), "local.php");
        Files.writeString(path.resolve("local.php"), "");
        Files.writeString(Files.createDirectory(path.resolve("private")).resolve("config.php"), "");
        SourceFolder folder = new SourceFolder(path, false);
        assertThat(ServerCode.in(folder.published()).names()).isEqualTo("private/config.php");
        assertThatThrownBy(() -> ServerCode.refuseInOutput("shop", folder.published()))
                .hasMessageContaining("server code");
    }
}
