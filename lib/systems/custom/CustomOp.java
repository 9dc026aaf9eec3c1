package systems.custom;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import driver.yaml.YamlCustom;
import history.linear.Model;
import kit.text.Json;
import workload.Op;

/** A declared operation with its drawn arguments. */
record CustomOp(String operation, boolean writes, String object, ObjectNode args)
        implements Op<YamlCustom.Connection, JsonNode>, Model.Ask {
    @Override
    public JsonNode send(YamlCustom.Connection connection) throws Exception {
        return connection.perform(operation, object, args);
    }

    @Override
    public Object arguments() {
        return args.deepCopy().put("object", object);
    }

    /** The form in which a model or an invariant gets it. */
    ObjectNode json() {
        return Json.MAPPER.createObjectNode().put("name", operation).set("args", args);
    }

    @Override
    public String toString() {
        return args.isEmpty() ? operation : operation + " " + args;
    }
}
