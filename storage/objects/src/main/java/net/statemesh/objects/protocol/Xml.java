// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.protocol;

import java.io.ByteArrayInputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.jspecify.annotations.Nullable;

/** An element of a request document. Namespaces and attributes are dropped, and the text keeps its white space. */
public record Xml(String name, String text, List<Xml> children) {
    private static final int MAX_DEPTH = 8;
    private static final int MAX_ELEMENTS = 50_000;
    private static final int MAX_TEXT_CHARS = 16 << 10;

    /** Parses a document whose root element has the given name. Document types and custom entities are refused. */
    public static Xml parse(byte[] document, String root) {
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        // DeleteObjects escapes more characters than the JDK's default limits allow. The body's size is limited
        // already.
        factory.setProperty("jdk.xml.maxGeneralEntitySizeLimit", 0);
        factory.setProperty("jdk.xml.totalEntitySizeLimit", 0);
        try {
            XMLStreamReader reader = factory.createXMLStreamReader(new ByteArrayInputStream(document));
            reader.nextTag();
            Xml element = read(reader, 1, new AtomicInteger());
            while (reader.hasNext()) {
                reader.next();
            }
            if (!element.name.equals(root)) {
                throw S3Error.MALFORMED_XML.with("The root element is " + element.name + ", but must be " + root + ".");
            }
            return element;
        } catch (XMLStreamException e) {
            throw S3Error.MALFORMED_XML.with("The body is not a well-formed " + root + " document: " + e.getMessage());
        }
    }

    private static Xml read(XMLStreamReader reader, int depth, AtomicInteger count) throws XMLStreamException {
        if (depth > MAX_DEPTH || count.incrementAndGet() > MAX_ELEMENTS) {
            throw new XMLStreamException("It has more than " + MAX_DEPTH + " levels or " + MAX_ELEMENTS + " elements.");
        }
        String name = reader.getLocalName();
        StringBuilder text = new StringBuilder();
        List<Xml> children = new ArrayList<>();
        while (reader.next() != XMLStreamConstants.END_ELEMENT) {
            if (reader.isStartElement()) {
                children.add(read(reader, depth + 1, count));
            } else if (reader.isCharacters() && children.isEmpty()) {
                if (text.length() + reader.getTextLength() > MAX_TEXT_CHARS) {
                    throw new XMLStreamException(
                            "The element " + name + " has more than " + MAX_TEXT_CHARS + " characters.");
                }
                text.append(reader.getText());
            }
        }
        return new Xml(name, text.toString(), List.copyOf(children));
    }

    /** Refuses every other child with {@code NotImplemented}, so that no setting is ignored. */
    public Xml only(String... known) {
        for (Xml child : children) {
            if (!Arrays.asList(known).contains(child.name)) {
                throw S3Error.NOT_IMPLEMENTED.with("The element " + child.name + " in " + name
                        + " is not implemented. The supported elements are " + String.join(", ", known) + ".");
            }
        }
        return this;
    }

    public List<Xml> all(String child) {
        return children.stream().filter(each -> each.name.equals(child)).toList();
    }

    public List<String> texts(String child) {
        return all(child).stream().map(Xml::text).toList();
    }

    public @Nullable Xml find(String child) {
        List<Xml> found = all(child);
        if (found.size() > 1) {
            throw S3Error.MALFORMED_XML.with("The element " + child + " occurs more than once in " + name + ".");
        }
        return found.isEmpty() ? null : found.getFirst();
    }

    public Xml get(String child) {
        Xml found = find(child);
        if (found == null) {
            throw S3Error.MALFORMED_XML.with("The element " + name + " must contain " + child + ".");
        }
        return found;
    }

    public @Nullable String textOf(String child) {
        Xml found = find(child);
        return found == null ? null : found.text;
    }

    public long numberOf(String child, long min, long max, long otherwise) {
        String found = textOf(child);
        return found == null ? otherwise : Numbers.parse(child, found, min, max);
    }

    public String oneOf(String... choices) {
        if (!Arrays.asList(choices).contains(text.strip())) {
            throw S3Error.MALFORMED_XML.with(
                    name + " is '" + text + "', but must be " + String.join(" or ", choices) + ".");
        }
        return text.strip();
    }
}
