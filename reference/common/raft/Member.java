package common.raft;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * A node of the cluster.
 *
 * @param address where its {@link Transport} reaches it
 * @param clientAddresses replicated with the membership for the server's own use
 */
public record Member(String id, String address, List<String> clientAddresses) {
    void write(DataOutputStream out) throws IOException {
        out.writeUTF(id);
        out.writeUTF(address);
        out.writeInt(clientAddresses.size());
        for (String each : clientAddresses) out.writeUTF(each);
    }

    static Member read(DataInputStream in) throws IOException {
        String id = in.readUTF();
        String address = in.readUTF();
        List<String> clientAddresses = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) clientAddresses.add(in.readUTF());
        return new Member(id, address, clientAddresses);
    }
}
