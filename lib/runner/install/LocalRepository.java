package runner.install;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import kit.SetupError;
import kit.TextFile;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/** Finds the local Maven repository, where JBang and Maven look for the kit. */
record LocalRepository(Map<String, String> environment, Properties properties) {
    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{(env\\.)?([^}]+)}");

    static Path ofUser() throws IOException {
        return new LocalRepository(System.getenv(), System.getProperties()).find();
    }

    Path find() throws IOException {
        Path home = Path.of(properties.getProperty("user.home"), ".m2");
        String folder = environment.getOrDefault("JBANG_REPO", "");
        if (folder.isBlank()) folder = properties.getProperty("maven.repo.local", "");
        if (folder.isBlank()) folder = interpolate(read(home.resolve("settings.xml")));
        return (folder.isBlank() ? home.resolve("repository") : Path.of(folder)).toAbsolutePath();
    }

    private static String read(Path settings) throws IOException {
        if (!Files.exists(settings)) return "";
        try {
            var factory = DocumentBuilderFactory.newDefaultInstance();
            factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
            var parser = factory.newDocumentBuilder();
            parser.setErrorHandler(new DefaultHandler());
            return XPathFactory.newDefaultInstance()
                    .newXPath()
                    .evaluate("/settings/localRepository", parser.parse(settings.toFile()))
                    .strip();
        } catch (SAXException | ParserConfigurationException | XPathExpressionException e) {
            // Maven accepts some files that are not well-formed
            if (!TextFile.of(settings).contains("<localRepository")) return "";
            throw new SetupError(
                    "cannot parse " + settings + ": " + e.getMessage()
                            + " Correct the file, or set JBANG_REPO to your local Maven repository.",
                    e);
        }
    }

    /** An unknown name stays as it is, as in Maven. */
    private String interpolate(String text) {
        return PLACEHOLDER.matcher(text).replaceAll(match -> {
            String value =
                    match.group(1) == null ? properties.getProperty(match.group(2)) : environment.get(match.group(2));
            return Matcher.quoteReplacement(value == null ? match.group() : value);
        });
    }
}
