package systems.rimio;

import http.Reply;
import java.util.List;
import systems.s3.S3Document;

/** The released name of {@link S3Document}. */
public final class S3Xml {
    private final S3Document document;

    private S3Xml(S3Document document) {
        this.document = document;
    }

    public static S3Xml of(Reply reply) {
        return new S3Xml(S3Document.of(reply));
    }

    public static String errorCode(Reply reply) {
        return S3Document.errorCode(reply);
    }

    public String text(String child) {
        return document.text(child);
    }

    public List<String> texts(String parent, String child) {
        return document.texts(parent, child);
    }

    public List<String> keys() {
        return document.keys();
    }
}
