// SPDX-License-Identifier: Apache-2.0
package net.statemesh.architecture.docs;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.commonmark.ext.gfm.tables.TableRow;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.node.Code;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Heading;
import org.commonmark.node.Image;
import org.commonmark.node.IndentedCodeBlock;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.node.Text;
import org.commonmark.parser.Parser;

/** A parsed Markdown page, and the escaping that generated pages need. */
final class Markdown {
    private static final Parser PARSER =
            Parser.builder().extensions(List.of(TablesExtension.create())).build();
    private static final Set<String> SHELL_LANGUAGES = Set.of("", "sh", "bash", "shell");
    private static final String PROMPT = "$ ";

    private final Node document;

    Markdown(String text) {
        document = PARSER.parse(text);
    }

    /** The destinations of all links and images. */
    List<String> links() {
        return Stream.concat(
                        all(Link.class).map(Link::getDestination),
                        all(Image.class).map(Image::getDestination))
                .toList();
    }

    /** The anchors that GitHub gives the headings. A repeated heading gets the suffix {@code -1}, {@code -2} and so on. */
    Set<String> anchors() {
        Set<String> anchors = new HashSet<>();
        for (Heading heading : all(Heading.class).toList()) {
            String anchor = anchor(plainText(heading));
            String unique = anchor;
            for (int repeat = 1; !anchors.add(unique); repeat++) {
                unique = anchor + "-" + repeat;
            }
        }
        return anchors;
    }

    List<String> inlineCode() {
        return all(Code.class).map(Code::getLiteral).toList();
    }

    /** The lines of shell blocks, and the lines after a {@code $} prompt in all other blocks. Continuation lines are joined. */
    List<String> shellLines() {
        return Stream.concat(
                        all(IndentedCodeBlock.class).flatMap(block -> shellLines("", block.getLiteral())),
                        all(FencedCodeBlock.class).flatMap(block -> shellLines(block.getInfo(), block.getLiteral())))
                .toList();
    }

    /** The cells of every table row as plain text. */
    List<List<String>> tableRows() {
        return all(TableRow.class)
                .map(row -> children(row).stream().map(Markdown::plainText).toList())
                .toList();
    }

    static String anchor(String heading) {
        return heading.toLowerCase(Locale.ROOT)
                .replaceAll("[^\\p{L}\\p{N}_ -]", "")
                .replace(' ', '-');
    }

    /** Plain text as Markdown that renders literally, on one line. */
    static String escape(String text) {
        return text.strip().replaceAll("\\s+", " ").replaceAll("[\\\\*<\\[`$~]|(?<!\\w)_", "\\\\$0");
    }

    /** One table row from cells that are Markdown already. */
    static String row(String... cells) {
        return Stream.of(cells).map(cell -> cell.replace("|", "\\|")).collect(Collectors.joining(" | ", "| ", " |\n"));
    }

    static String header(String... titles) {
        return row(titles) + "|---".repeat(titles.length) + "|\n";
    }

    private static Stream<String> shellLines(String language, String block) {
        return block.replace("\\\n", " ")
                .lines()
                .map(String::strip)
                .filter(line -> line.startsWith(PROMPT) || SHELL_LANGUAGES.contains(language))
                .map(line -> line.startsWith(PROMPT) ? line.substring(PROMPT.length()) : line);
    }

    private <T extends Node> Stream<T> all(Class<T> type) {
        return descendants(document).filter(type::isInstance).map(type::cast);
    }

    private static String plainText(Node parent) {
        return descendants(parent)
                .map(node -> switch (node) {
                    case Text text -> text.getLiteral();
                    case Code code -> code.getLiteral();
                    default -> "";
                })
                .collect(Collectors.joining());
    }

    private static Stream<Node> descendants(Node node) {
        return Stream.concat(Stream.of(node), children(node).stream().flatMap(Markdown::descendants));
    }

    private static List<Node> children(Node parent) {
        List<Node> children = new ArrayList<>();
        for (Node child = parent.getFirstChild(); child != null; child = child.getNext()) {
            children.add(child);
        }
        return children;
    }
}
