package history;

import com.google.common.html.HtmlEscapers;
import kit.TextFile;

/** What pictures of contradictions have in common: their style, and texts that HTML leaves as they are. */
public final class Drawing {
    /** The element with all of pictures.css. */
    public static final String STYLE = "<style>\n" + TextFile.beside(Drawing.class, "pictures.css") + "</style>\n";

    private Drawing() {}

    public static String escaped(String text) {
        return HtmlEscapers.htmlEscaper().escape(text);
    }
}
