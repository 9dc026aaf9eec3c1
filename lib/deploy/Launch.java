package deploy;

import cluster.Port;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import kit.SetupError;

/** The processes of one node. */
public final class Launch {
    private final List<String> command;
    private final List<List<String>> sidecars = new ArrayList<>();
    private List<String> restartCommand;
    private Map<String, String> environment = Map.of();
    private List<Port> ports = List.of();
    private List<Path> visibleFolders = List.of();
    private List<Path> userFolders = List.of();
    private boolean inNodeFolder;
    private boolean unprivileged;

    private Launch(List<String> command) {
        this.command = List.copyOf(command);
        restartCommand = this.command;
    }

    public static Launch of(List<String> command) {
        return new Launch(command);
    }

    /** The command of every start but the first; an empty one changes nothing. */
    public Launch restartingBy(List<String> later) {
        if (!later.isEmpty()) restartCommand = List.copyOf(later);
        return this;
    }

    /** Further processes of the node. All start together, meet the same faults, and end when one of them does. */
    public Launch withSidecars(List<List<String>> commands) {
        if (commands.contains(List.<String>of())) throw new SetupError("a sidecar has an empty command line");
        sidecars.addAll(commands);
        return this;
    }

    /** Variables that are set over the inherited ones; a null value removes one. */
    public Launch withEnvironment(Map<String, String> variables) {
        environment = variables;
        return this;
    }

    /** Local ports that the server has chosen in place of those of its {@link NodeContext}, that for clients first. */
    public Launch onPorts(List<Port> chosen) {
        ports = List.copyOf(chosen);
        return this;
    }

    /** Makes the node's folder its working directory. */
    public Launch inNodeFolder() {
        inNodeFolder = true;
        return this;
    }

    /** Gives a local node a working directory of its own, with the files of these folders. The first has precedence. */
    public Launch inStandInFor(List<Path> folders) {
        visibleFolders = List.copyOf(folders);
        return this;
    }

    /** Keeps a local node from changing these folders of the user. */
    public Launch protecting(List<Path> folders) {
        userFolders = List.copyOf(folders);
        return this;
    }

    /** If the server refuses root and the case runs as root, the user nobody runs the node and owns its folder. */
    public Launch refusingRoot(boolean refuses) {
        unprivileged = refuses;
        return this;
    }

    public List<String> firstCommand() {
        return Sidecars.supervised(command, sidecars);
    }

    public List<String> restartCommand() {
        return Sidecars.supervised(restartCommand, sidecars);
    }

    public Map<String, String> environment() {
        return environment;
    }

    public boolean refusesRoot() {
        return unprivileged;
    }

    List<Port> ports() {
        return ports;
    }

    List<Path> visibleFolders() {
        return visibleFolders;
    }

    List<Path> userFolders() {
        return userFolders;
    }

    boolean runsInNodeFolder() {
        return inNodeFolder;
    }
}
