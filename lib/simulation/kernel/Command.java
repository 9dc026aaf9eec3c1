package simulation.kernel;

import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The program that a simulation runs. Its input is empty. The output includes its errors, in their order. */
public record Command(List<String> line, Map<String, String> environment, Path directory, OutputStream output) {}
