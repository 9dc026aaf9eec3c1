package hunt.simulated.site;

import deploy.BorrowedFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import kit.text.Json;
import simulation.kernel.ControlService;
import simulation.kernel.Kernel;
import simulation.kernel.SimThread;
import simulation.machine.MachineCalls;
import simulation.machine.Sandbox;

/** Fills the working folders of simulated nodes. A copied file is an input of the run only if a node opens it. */
final class BorrowingService implements ControlService {
    private final Kernel kernel;
    private final Map<String, BorrowedFiles> byRequest = new HashMap<>();

    BorrowingService(Kernel kernel) {
        this.kernel = kernel;
    }

    @Override
    public String answer(SimThread caller, String verb, String json) throws IOException {
        if (!verb.equals(BorrowedFiles.ADD)) {
            Optional.ofNullable(byRequest.remove(json)).ifPresent(BorrowedFiles::remove);
            return "";
        }
        Path root = kernel.get(Sandbox.class).outerPath(Path.of("/"));
        var files = new BorrowedFiles(Json.MAPPER.readValue(json, BorrowedFiles.Request.class), root);
        byRequest.put(json, files);
        files.originals().forEach(kernel.get(MachineCalls.class)::copied);
        return files.leftOut().stream().map(Path::toString).sorted().collect(Collectors.joining("\n"));
    }
}
