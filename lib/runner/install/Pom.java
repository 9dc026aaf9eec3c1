package runner.install;

import history.Drawing;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.commons.lang3.StringUtils;

/** Parts of the POMs that an installation and an editor get. */
final class Pom {
    private Pom() {}

    static String project(String group, String artifact, String version, String rest) {
        return """
            <project xmlns="http://maven.apache.org/POM/4.0.0">
              <modelVersion>4.0.0</modelVersion>
              <groupId>%s</groupId>
              <artifactId>%s</artifactId>
              <version>%s</version>
            %s</project>
            """.formatted(group, artifact, version, rest.indent(2));
    }

    /** For coordinates as {@code //DEPS} has them. Those of a BOM end in {@code @pom}. Exclusions are by {@code GROUP:ARTIFACT}. */
    static String dependencies(List<String> coordinates, Map<String, String> exclusions) {
        var managed = new StringBuilder();
        var used = new StringBuilder();
        Set<String> seen = new HashSet<>();
        for (String library : coordinates) {
            String[] part =
                    Drawing.escaped(StringUtils.substringBefore(library, "@")).split(":", -1);
            if (part.length < 3 || !seen.add(part[0] + ":" + part[1])) continue;
            boolean bom = library.endsWith("@pom");
            String more = bom
                    ? "<type>pom</type><scope>import</scope>"
                    : part.length > 3 ? "<classifier>" + part[3] + "</classifier>" : "";
            String excluded = exclusions.get(part[0] + ":" + part[1]);
            if (excluded != null) more += exclusion(excluded);
            (bom ? managed : used)
                    .append(
                            "  <dependency><groupId>%s</groupId><artifactId>%s</artifactId><version>%s</version>%s</dependency>\n"
                                    .formatted(part[0], part[1], part[2], more));
        }
        return (managed.isEmpty()
                        ? ""
                        : "<dependencyManagement><dependencies>\n" + managed
                                + "</dependencies></dependencyManagement>\n")
                + "<dependencies>\n" + used + "</dependencies>\n";
    }

    private static String exclusion(String library) {
        String[] part = library.split(":", -1);
        return "<exclusions><exclusion><groupId>%s</groupId><artifactId>%s</artifactId></exclusion></exclusions>"
                .formatted(part[0], part[1]);
    }
}
