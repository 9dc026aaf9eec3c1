package systems.products.ferrium;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto.Label;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto.Type;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import io.grpc.MethodDescriptor;
import io.grpc.protobuf.ProtoUtils;
import java.util.List;
import java.util.Map;
import java.util.Set;
import kit.Unchecked;

/** The messages and methods of ferrium's gRPC interface, built in code (docs/contracts/key-value.md#grpc). A field's type stands behind its name. */
final class Protocol {
    private static final Set<String> KV_METHODS = Set.of("Set", "Get", "Delete", "Exists", "BatchSet");
    private static final Map<String, Type> TYPES = Map.of("s", Type.TYPE_STRING, "b", Type.TYPE_BOOL,
        "u", Type.TYPE_UINT32, "l", Type.TYPE_UINT64);
    /** Of both services, as the package of a message does not travel. */
    private static final FileDescriptor MESSAGES = file(
        message("SetRequest", "key:s", "value:s"), message("SetResponse", "success:b", "error:s"),
        message("GetRequest", "key:s"), message("GetResponse", "key:s", "value:s", "found:b", "error:s"),
        message("DeleteRequest", "key:s"), message("DeleteResponse", "success:b", "existed:b", "error:s"),
        message("ExistsRequest", "key:s"), message("ExistsResponse", "exists:b", "error:s"),
        message("KeyValue", "key:s", "value:s"),
        message("BatchSetRequest", "pairs:*KeyValue"), message("BatchSetResponse", "success:b", "count:u", "error:s"),
        message("InitializeRequest"), message("InitializeResponse", "success:b", "error:s"),
        message("AddLearnerRequest", "node_id:l", "rpc_addr:s", "api_addr:s"), message("AddLearnerResponse", "success:b", "error:s"),
        message("ChangeMembershipRequest", "member_ids:*l"), message("ChangeMembershipResponse", "success:b", "error:s"),
        message("NodeInfo", "rpc_addr:s", "api_addr:s"),
        message("GetLeaderRequest"), message("GetLeaderResponse", "leader_id:?l", "leader_info:NodeInfo", "error:s"));

    private Protocol() {}

    /** @param name such as {@code Set}; its messages are SetRequest and SetResponse */
    static MethodDescriptor<DynamicMessage, DynamicMessage> method(String name) {
        String service = KV_METHODS.contains(name) ? "ferrium.kv.KvService/" : "ferrium.management.ManagementService/";
        return MethodDescriptor.<DynamicMessage, DynamicMessage>newBuilder().setType(MethodDescriptor.MethodType.UNARY)
            .setFullMethodName(service + name).setRequestMarshaller(marshaller(name + "Request"))
            .setResponseMarshaller(marshaller(name + "Response")).build();
    }

    static Descriptor type(String message) { return MESSAGES.findMessageTypeByName(message); }

    private static MethodDescriptor.Marshaller<DynamicMessage> marshaller(String message) {
        return ProtoUtils.marshaller(DynamicMessage.getDefaultInstance(type(message)));
    }

    private static FileDescriptor file(DescriptorProto... messages) {
        var file = FileDescriptorProto.newBuilder().setName("ferrium.proto").setSyntax("proto3")
            .addAllMessageType(List.of(messages));
        return Unchecked.get(() -> FileDescriptor.buildFrom(file.build(), new FileDescriptor[0]));
    }

    /** Fields are numbered from 1 on; {@code *} before a type repeats it, {@code ?} makes it optional. */
    private static DescriptorProto message(String name, String... fields) {
        var message = DescriptorProto.newBuilder().setName(name);
        for (String words : fields) {
            String field = words.substring(0, words.indexOf(':'));
            String type = words.replaceFirst(".*:[*?]?", "");
            var built = message.addFieldBuilder().setName(field).setNumber(message.getFieldCount())
                .setLabel(words.contains("*") ? Label.LABEL_REPEATED : Label.LABEL_OPTIONAL);
            if (TYPES.containsKey(type)) built.setType(TYPES.get(type));
            else built.setType(Type.TYPE_MESSAGE).setTypeName(type);
            if (!words.contains("?")) continue;
            built.setProto3Optional(true).setOneofIndex(message.getOneofDeclCount());
            message.addOneofDeclBuilder().setName("_" + field);
        }
        return message.build();
    }
}
