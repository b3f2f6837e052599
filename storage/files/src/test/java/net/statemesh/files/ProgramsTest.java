// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Ordinary programs on a real mount, with encryption and the disk cache on. A second mount reads what they wrote from the bucket. */
@Tag("acceptance")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ProgramsTest {
    private TestFileSystem fs;
    private TestFileSystem.Mounted one;
    private TestFileSystem.Mounted two;

    @TempDir
    Path local;

    TestStore store() {
        return TestStore.STATEMESH;
    }

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        fs = new TestFileSystem(store(), folder);
        one = fs.mount();
        two = fs.mount();
    }

    @AfterAll
    void stop() throws Exception {
        try (TestFileSystem running = fs) {
            running.admin.backUp();
            running.assertClean();
            one.control().stop();
            two.control().stop();
            assertThat(running.admin.status().mounts()).isEmpty();
        }
    }

    @Test
    void gitCommitsPacksAndClones() throws Exception {
        String head = one.sh("""
                export HOME=%s GIT_AUTHOR_NAME=a GIT_AUTHOR_EMAIL=a@example.com GIT_COMMITTER_NAME=a GIT_COMMITTER_EMAIL=a@example.com
                git init -q -b main repo; cd repo
                for round in 1 2 3; do
                  for i in $(seq 30); do mkdir -p d$((i %% 5)); seq $((i * round * 50)) > d$((i %% 5))/f$i; done
                  head -c 700000 /dev/urandom > blob; ln -sf d1/f$round link
                  git add -A; git commit -qm "round $round"
                done
                git checkout -q HEAD~2; git checkout -q main; git gc -q; git clone -q . ../clone
                test -z "$(git status --porcelain)"; git rev-parse HEAD
                """.formatted(local));

        assertThat(
                        two.sh(
                                "cd clone; git fsck --full --strict --no-progress; test -z \"$(git status --porcelain)\"; git rev-parse HEAD"))
                .isEqualTo(head);
    }

    /** The packages are those that npm itself consists of, so the test needs no registry. */
    @Test
    void npmInstallsPackages() throws Exception {
        one.sh("""
                export HOME=%1$s npm_config_update_notifier=false
                bundled=$(dirname "$(realpath "$(command -v npm)")")/..
                for name in semver ms ini which graceful-fs; do
                  source=$(node -p "path.dirname(require.resolve('$name/package.json', {paths: ['$bundled', '/usr/share/nodejs']}))" 2> /dev/null || echo "$bundled/node_modules/$name")
                  mkdir -p %1$s/$name; cp -rL "$source" %1$s/$name/package
                  node -e "f = '%1$s/$name/package/package.json'; p = require(f); delete p.dependencies; fs.writeFileSync(f, JSON.stringify(p))"
                  tar -C %1$s/$name -czf %1$s/$name.tgz package
                done
                mkdir app; cd app; echo '{"name": "app", "version": "1.0.0"}' > package.json
                npm install --offline --no-audit --no-fund --ignore-scripts --cache ../npm-cache %1$s/*.tgz
                npm ci --offline --no-audit --no-fund --ignore-scripts --cache ../npm-cache
                """.formatted(local));

        assertThat(two.sh("cd app; diff -r node_modules/semver " + local
                        + "/semver/package; test -L node_modules/.bin/semver; node -p \"require('ms')('2s')\""))
                .isEqualTo("2000");
    }

    @Test
    void sqliteSerializesWritersOnTwoNodes() throws Exception {
        one.sh("""
                sqlite3 db 'create table counter (n); insert into counter values (0); create table blobs (data);
                  with recursive i(n) as (select 1 union all select n + 1 from i where n < 300) insert into blobs select randomblob(5000) from i'
                work() { { echo .timeout 120000; for i in $(seq 25); do echo 'begin immediate; update counter set n = n + 1; update blobs set data = randomblob(5000) where rowid = (select n from counter); commit;'; done; } | sqlite3 -bail "$1/db"; }
                work . & first=$!; work %s & second=$!; wait $first; wait $second
                sqlite3 wal.db 'pragma journal_mode = wal; create table t (x); insert into t values (1), (2)'
                """.formatted(two.path()));

        assertThat(
                        two.sh(
                                "sqlite3 db 'vacuum; pragma integrity_check; select n from counter'; sqlite3 wal.db 'select sum(x) from t'"))
                .isEqualTo("ok\n50\n3");
    }

    @Test
    void rsyncKeepsLinksHolesTimesAndAttributes() throws Exception {
        Shell.run(local, """
                mkdir -p a/b/c 'with space'; head -c 21000000 /dev/urandom > big; seq 200000 > a/text; ln a/text a/b/hard; ln -s ../text a/b/soft
                truncate -s 50M sparse; echo end >> sparse; mkfifo fifo; touch -d 1965-01-01 old; printf x > "$(printf 'latin\\xe9')"; chmod 2750 a/b; chown 12:34 a/text
                python3 -c "import os; os.setxattr('big', 'user.colour', b'blue')"
                """);
        one.sh(
                "rsync -aHSX %1$s/ copy; seq 5 >> %1$s/a/text; rm %1$s/old; rsync -aHX --inplace --no-whole-file --delete %1$s/ copy"
                        .formatted(local));

        assertThat(two.sh("rsync -aHXc --dry-run --itemize-changes --delete " + local + "/ copy"))
                .isEmpty();
        assertThat(Long.parseLong(two.sh("du -k copy/sparse | cut -f1"))).isLessThan(1024);
    }

    @Test
    void randomWritesAndMappingsReadBack() throws Exception {
        String job =
                "fio --name=verify --filename=fio --size=6m --rw=randwrite --bsrange=1k-64k --verify=crc32c --verify_state_save=0 --randseed=7 --minimal --ioengine=";
        one.sh(job + "psync --fsync=40; " + job + "mmap --bsrange=4k-64k --end_fsync=1");

        assertThat(two.sh("sha256sum fio")).isEqualTo(one.sh("sha256sum fio"));
    }

    @Test
    void deletedFileStaysUsableAndPermissionsAreEnforced() throws Exception {
        try (Shell.Python process = new Shell.Python(one.path())) {
            process.call("f = os.open('deleted', os.O_RDWR | os.O_CREAT); os.write(f, b'before'); os.fsync(f)");
            two.sh("rm deleted; echo secret > private; chmod 600 private");

            assertThat(process.call(
                            "os.write(f, b' after'); os.fsync(f); result = os.pread(f, 99, 0), os.fstat(f).st_nlink"))
                    .isEqualTo("(b'before after', 0)");
            assertThat(process.call("os.posix_fallocate(f, 0, 5000); result = os.fstat(f).st_size"))
                    .isEqualTo("5000");
            assertThat(process.call("os.seteuid(1234); os.open('private', os.O_RDONLY)"))
                    .isEqualTo("EACCES");
        }
    }

    @Test
    void locksExcludeOtherNodesUntilTheirProcessEnds() throws Exception {
        try (Shell.Python waiter = new Shell.Python(two.path())) {
            try (Shell.Python holder = new Shell.Python(one.path())) {
                assertThat(
                                holder.call(
                                        "f = os.open('locked', os.O_RDWR | os.O_CREAT); fcntl.flock(f, fcntl.LOCK_EX); fcntl.lockf(f, fcntl.LOCK_EX, 10, 0)"))
                        .isEqualTo("ok");
                waiter.call("f = os.open('locked', os.O_RDWR)");

                assertThat(waiter.call("fcntl.flock(f, fcntl.LOCK_SH | fcntl.LOCK_NB)"))
                        .isEqualTo("EAGAIN");
                assertThat(waiter.call("fcntl.lockf(f, fcntl.LOCK_SH | fcntl.LOCK_NB, 1, 9)"))
                        .isEqualTo("EAGAIN");
                assertThat(waiter.call("fcntl.lockf(f, fcntl.LOCK_EX | fcntl.LOCK_NB, 1, 10)"))
                        .isEqualTo("ok");
                assertThat(Shell.attempt(two.path(), "timeout 1 flock locked true")
                                .exitCode())
                        .isEqualTo(124);
                holder.call("os.write(f, b'guarded')");
                waiter.send(
                        "fcntl.flock(f, fcntl.LOCK_EX); fcntl.lockf(f, fcntl.LOCK_EX); result = os.pread(f, 99, 0)");
            }
            assertThat(waiter.receive()).isEqualTo("b'guarded'");
        }
        one.sh("append() { for i in $(seq 20); do (flock 3; echo $i >&3) 3>> \"$1/log\"; done; }; append . & append "
                + two.path() + "; wait $!");
        assertThat(two.sh("wc -l < log; sort -n log | uniq -c | grep -c ' 2 '")).isEqualTo("40\n20");
    }
}
