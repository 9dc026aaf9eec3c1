package runner.shell;

import deploy.Deployed;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import kit.Case;
import kit.Result.Failure;
import kit.Running;
import kit.TextFile;
import kit.cli.Ink;
import kit.pause.PauseShell;
import kit.pause.Terminal;
import systems.service.ServiceCluster;

/** JShell in the middle of a case, with the imports of the case's file. */
public final class PausedCase implements PauseShell {
    @Override
    public void open(Case c, String reason, List<Running> servers, Terminal terminal) throws Exception {
        // a helper, such as a Redis, is a service, and the server under test is to be called cluster
        List<?> clusters = servers.stream()
                .filter(Deployed.class::isInstance)
                .sorted(Comparator.comparing(ServiceCluster.class::isInstance))
                .toList();
        List<String> imports = TextFile.orEmpty(c.header().file())
                .lines()
                .filter(line -> line.startsWith("import "))
                .toList();
        var bindings = new Bindings(c, clusters, String.join("\n", imports));
        String closed = clusters.isEmpty() ? "No cluster runs. An exception pauses a live one within c.step.\n" : "";
        String greeting = reason + "\n" + closed + bindings.greeting(servers) + "/exit or Ctrl-D resumes the case.";
        new Session(bindings, Optional.empty()).run(greeting, terminal);
    }

    @Override
    public void checked(String id, Optional<Failure> failure) {
        System.out.println(ShellConsole.line(id, failure, new Ink(false)));
    }
}
