package kit.cli;

import java.util.Properties;
import kit.Unchecked;

/** Translates between the documented name of a system and that of its folder, which results and headers report. */
public final class SystemNames {
    private static final Properties FOLDERS = Unchecked.get(() -> {
        try (var in = SystemNames.class.getResourceAsStream("/systems/names.properties")) {
            var folders = new Properties();
            folders.load(in);
            return folders;
        }
    });

    private SystemNames() {}

    /** Takes either spelling. */
    public static String folder(String name) {
        return FOLDERS.getProperty(name, name);
    }

    public static String documented(String folder) {
        return FOLDERS.stringPropertyNames().stream()
                .filter(name -> folder(name).equals(folder))
                .findFirst()
                .orElse(folder);
    }
}
