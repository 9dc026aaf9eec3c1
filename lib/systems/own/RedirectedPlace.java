package systems.own;

import driver.Certificate;
import driver.Place;
import java.nio.file.Path;
import java.util.List;

/** The place of a node for a client that reaches one of its ports by another address. */
record RedirectedPlace(Place node, String port, String address) implements Place {
    @Override
    public String at(String name) {
        return name.equals(port) ? address : node.at(name);
    }

    @Override
    public int id() {
        return node.id();
    }

    @Override
    public Place member(int id) {
        return node.member(id);
    }

    @Override
    public Path folder() {
        return node.folder();
    }

    @Override
    public String program(String usual) {
        return node.program(usual);
    }

    @Override
    public List<String> java() {
        return node.java();
    }

    @Override
    public String peer(int id, String name) {
        return node.peer(id, name);
    }

    @Override
    public String hostName() {
        return node.hostName();
    }

    @Override
    public Path hosts() {
        return node.hosts();
    }

    @Override
    public Certificate certificate() {
        return node.certificate();
    }

    @Override
    public String secret(String variable) {
        return node.secret(variable);
    }
}
