package systems.s3;

import http.Reply;
import java.io.ByteArrayInputStream;
import java.util.ArrayList;
import java.util.List;
import javax.xml.parsers.DocumentBuilderFactory;
import kit.Unchecked;
import org.w3c.dom.Element;

/** Reads the XML that S3 answers with; a body that is no XML reads as an empty document. */
public final class S3Document {
    private final Element root;

    private S3Document(Element root) {
        this.root = root;
    }

    public static S3Document of(Reply reply) {
        var factory = DocumentBuilderFactory.newInstance();
        Unchecked.run(() -> factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true));
        var builder = Unchecked.get(factory::newDocumentBuilder);
        builder.setErrorHandler(null);
        var text = new ByteArrayInputStream(reply.body());
        return new S3Document(Unchecked.orElse(null, () -> builder.parse(text).getDocumentElement()));
    }

    /** The Code of an error answer, or empty. */
    public static String errorCode(Reply reply) {
        S3Document xml = of(reply);
        return xml.root != null && xml.root.getTagName().equals("Error") ? xml.text("Code") : "";
    }

    /** Text of the first direct child with this name, or empty. */
    public String text(String child) {
        return children(root, child).stream()
                .map(Element::getTextContent)
                .findFirst()
                .orElse("");
    }

    /** Texts of PARENT/CHILD in document order, such as all Contents/Key. */
    public List<String> texts(String parent, String child) {
        List<String> found = new ArrayList<>();
        for (Element p : children(root, parent)) children(p, child).forEach(e -> found.add(e.getTextContent()));
        return found;
    }

    public List<String> keys() {
        return texts("Contents", "Key");
    }

    private static List<Element> children(Element parent, String name) {
        List<Element> found = new ArrayList<>();
        if (parent == null) return found;
        for (var n = parent.getFirstChild(); n != null; n = n.getNextSibling())
            if (n instanceof Element e && e.getTagName().equals(name)) found.add(e);
        return found;
    }
}
