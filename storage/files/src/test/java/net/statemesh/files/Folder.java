// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A {@link Tree} that is used through system calls. */
record Folder(Path root) implements Tree {
    @Override
    public void write(String path, long offset, byte[] data) throws IOException {
        try (FileChannel file = FileChannel.open(
                root.resolve(path),
                StandardOpenOption.CREATE,
                offset == END ? StandardOpenOption.APPEND : StandardOpenOption.WRITE)) {
            assertThat(offset == END ? file.write(ByteBuffer.wrap(data)) : file.write(ByteBuffer.wrap(data), offset))
                    .isEqualTo(data.length);
        }
    }

    @Override
    public void resize(String path, long size) throws IOException {
        links(path); // RandomAccessFile would create it.
        try (RandomAccessFile file = new RandomAccessFile(root.resolve(path).toFile(), "rw")) {
            file.setLength(size);
        }
    }

    @Override
    public void mkdir(String path) throws IOException {
        Files.createDirectory(root.resolve(path));
    }

    @Override
    public void link(String existing, String path) throws IOException {
        Files.createLink(root.resolve(path), root.resolve(existing));
    }

    @Override
    public void rename(String from, String to) throws IOException {
        Files.move(root.resolve(from), root.resolve(to), StandardCopyOption.ATOMIC_MOVE);
    }

    @Override
    public void remove(String path) throws IOException {
        Files.delete(root.resolve(path));
    }

    @Override
    public byte[] read(String path) throws IOException {
        return Files.readAllBytes(root.resolve(path));
    }

    @Override
    public int links(String path) throws IOException {
        return (int) Files.getAttribute(root.resolve(path), "unix:nlink");
    }

    @Override
    public Optional<List<String>> list(String path) throws IOException {
        if (!(boolean) Files.getAttribute(root.resolve(path), "isDirectory")) {
            return Optional.empty();
        }
        try (Stream<Path> children = Files.list(root.resolve(path))) {
            return Optional.of(
                    children.map(child -> child.getFileName().toString()).toList());
        }
    }
}
