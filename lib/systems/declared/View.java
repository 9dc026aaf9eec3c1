package systems.declared;

import deploy.NodeContext;
import driver.yaml.Template;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The standpoint from which the placeholders of a text are filled in.
 *
 * @param dialler the node whose command it is, and which reaches the others over links; empty for a client
 * @param subject the node that the text is about. The name of its service stands for it
 * @param data the values that must stay text: that of a write, and the saved ones
 */
record View(SystemCluster cluster, Optional<NodeContext> dialler, Member subject, Map<String, String> data) {
    View about(Member other) {
        return new View(cluster, dialler, other, data);
    }

    View withValue(String value) {
        Map<String, String> all = new HashMap<>(data);
        all.put(Names.VALUE, value);
        all.put(Names.VALUE_LENGTH, String.valueOf(value.length()));
        return new View(cluster, dialler, subject, all);
    }

    Member nodeOf(ServiceEntry service) {
        return subject.service().equals(service) ? subject : service.nodes.getFirst();
    }

    String address(Member node, String port) {
        return cluster.address(dialler, node, port);
    }

    /** Whether the value of a placeholder comes from outside the file, so that it may have any characters. */
    boolean isData(String name) {
        return (data.containsKey(name) && !name.equals(Names.VALUE_LENGTH)) || name.startsWith(Template.SECRET);
    }

    String valueOf(String name, Map<String, Names.Meaning> scope) {
        if (name.startsWith(Template.SECRET)) return cluster.secret(name.substring(Template.SECRET.length()));
        return data.containsKey(name) ? data.get(name) : scope.get(name).value().apply(this);
    }

    String fill(String text, Map<String, Names.Meaning> scope) {
        return Template.fill(text, name -> valueOf(name, scope));
    }
}
