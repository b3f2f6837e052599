// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes a response document. */
public final class XmlWriter {
    private static final int MAX_PENDING_CHARS = 16 << 10;

    /** A long document is kept in UTF-8, because a single wide character doubles the size of a whole StringBuilder. */
    private final ByteArrayOutputStream encoded = new ByteArrayOutputStream();

    private final StringBuilder xml = new StringBuilder(512).append("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n");
    private final List<String> open = new ArrayList<>();

    public XmlWriter(String root) {
        // Some clients do not recognize an error document that has a namespace.
        xml.append('<')
                .append(root)
                .append(root.equals("Error") ? ">" : " xmlns=\"http://s3.amazonaws.com/doc/2006-03-01/\">");
        open.add(root);
    }

    public XmlWriter open(String name) {
        return open(name, "");
    }

    /** The attributes are written as they are, and begin with a space. */
    public XmlWriter open(String name, String attributes) {
        xml.append('<').append(name).append(attributes).append('>');
        open.add(name);
        return this;
    }

    public XmlWriter close() {
        xml.append("</").append(open.removeLast()).append('>');
        if (open.isEmpty() || xml.length() > MAX_PENDING_CHARS) {
            encoded.writeBytes(xml.toString().getBytes(UTF_8));
            xml.setLength(0);
        }
        return this;
    }

    /** Adds an element with text, or nothing if the value is null. */
    public XmlWriter add(String name, @Nullable Object value) {
        return value == null ? this : open(name).text(value.toString()).close();
    }

    public XmlWriter addChildren(Xml parent) {
        for (Xml child : parent.children()) {
            open(child.name())
                    .text(child.children().isEmpty() ? child.text() : "")
                    .addChildren(child)
                    .close();
        }
        return this;
    }

    public XmlWriter text(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            switch (c) {
                case '<' -> xml.append("&lt;");
                case '>' -> xml.append("&gt;");
                case '&' -> xml.append("&amp;");
                default -> {
                    if (c < ' ') {
                        xml.append("&#").append((int) c).append(';');
                    } else {
                        xml.append(c);
                    }
                }
            }
        }
        return this;
    }

    /** Closes all open elements. */
    public byte[] finish() {
        while (!open.isEmpty()) {
            close();
        }
        return encoded.toByteArray();
    }
}
