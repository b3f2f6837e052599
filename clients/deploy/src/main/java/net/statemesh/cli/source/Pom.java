// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.source;

import java.io.IOException;
import java.io.StringReader;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;
import org.xml.sax.SAXParseException;
import org.xml.sax.helpers.DefaultHandler;

/** A parsed pom.xml, without its parents and profiles. */
record Pom(Element project) {
    private static final String FILE = "pom.xml";
    private static final int MAX_REFERENCES = 8;

    static Pom read(SourceFiles files) {
        try {
            DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultInstance();
            factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true); // Disables external entities.
            factory.setFeature("http://apache.org/xml/features/nonvalidating/load-external-dtd", false);
            DocumentBuilder parser = factory.newDocumentBuilder();
            parser.setErrorHandler(new DefaultHandler()); // The default handler prints errors.
            return new Pom(parser.parse(new org.xml.sax.InputSource(
                            new StringReader(files.text(FILE).strip())))
                    .getDocumentElement());
        } catch (SAXException | IOException | ParserConfigurationException e) {
            String line = e instanceof SAXParseException where ? " at line " + where.getLineNumber() : "";
            throw SourceErrors.malformed(
                    FILE,
                    "is not valid XML" + line + ": "
                            + String.valueOf(e.getMessage()).replaceFirst("\\.$", ""),
                    "fix the file and deploy again");
        }
    }

    /** Returns the Java release that the project compiles for. */
    Optional<Version.Constraint> release() {
        Stream<Element> configured = below(project, "build", "plugins", "plugin")
                .filter(plugin -> below(plugin, "artifactId").anyMatch(id -> text(id).equals("maven-compiler-plugin")))
                .flatMap(plugin ->
                        Stream.of("release", "target", "source").flatMap(name -> below(plugin, "configuration", name)));
        Stream<Element> properties = Stream.of(
                        "maven.compiler.release", "java.version", "maven.compiler.target", "maven.compiler.source")
                .flatMap(name -> below(project, "properties", name));
        return Stream.concat(configured, properties)
                .flatMap(element -> resolved(text(element)).stream())
                .findFirst()
                .map(text -> new Version.Constraint(FILE, text));
    }

    /** Resolves a property reference. Returns empty if this file does not define the property. */
    private Optional<String> resolved(String value) {
        String text = value;
        for (int i = 0; i < MAX_REFERENCES && text.matches("\\$\\{.*}"); i++) {
            text = below(project, "properties", text.substring(2, text.length() - 1))
                    .map(Pom::text)
                    .findFirst()
                    .orElse("");
        }
        return Optional.of(text).filter(found -> !found.isEmpty() && !found.startsWith("$"));
    }

    private static Stream<Element> below(Element parent, String... path) {
        Stream<Element> found = Stream.of(parent);
        for (String name : path) {
            found = found.flatMap(element -> {
                NodeList children = element.getChildNodes();
                return IntStream.range(0, children.getLength())
                        .mapToObj(children::item)
                        .filter(child ->
                                child instanceof Element && child.getNodeName().equals(name))
                        .map(Element.class::cast);
            });
        }
        return found;
    }

    private static String text(Element element) {
        return element.getTextContent().strip();
    }
}
