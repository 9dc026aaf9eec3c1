package links.netns;

import java.nio.ByteBuffer;
import java.util.List;

/** An IPv4 packet, behind the virtio and Ethernet headers with which a {@link PacketSocket} reads it. */
public final class Packet {
    /** Linux takes the ports of outgoing connections from here on. */
    static final int FIRST_EPHEMERAL_PORT = 32_768;

    private static final int ETHERNET = 10;
    private static final int IP = ETHERNET + 14;
    private static final int HEADER_BYTES = 20;
    private static final byte ICMP = 1;
    private static final byte TCP = 6;
    private static final byte UDP = 17;
    private static final int SYN = 0x02;
    private static final int RST = 0x04;
    private static final int ACK = 0x10;
    private static final short PORT_UNREACHABLE = 0x0303;

    private final ByteBuffer bytes;
    /** The offset of the TCP or UDP header. */
    private final int transport;

    Packet(byte[] frame) {
        bytes = ByteBuffer.wrap(frame);
        transport = IP + 4 * (frame[IP] & 0x0f);
    }

    byte[] frame() {
        return bytes.array();
    }

    int length() {
        return bytes.limit() - IP;
    }

    int source() {
        return bytes.getInt(IP + 12);
    }

    int destination() {
        return bytes.getInt(IP + 16);
    }

    private byte protocol() {
        return bytes.get(IP + 9);
    }

    /** Of the fragments of a large datagram, only the first has ports. */
    private boolean hasPorts() {
        int header = protocol() == TCP ? HEADER_BYTES : 8;
        return (protocol() == TCP || protocol() == UDP)
                && (bytes.getShort(IP + 6) & 0x1fff) == 0
                && bytes.limit() >= transport + header;
    }

    private int sourcePort() {
        return hasPorts() ? Short.toUnsignedInt(bytes.getShort(transport)) : 0;
    }

    private int destinationPort() {
        return hasPorts() ? Short.toUnsignedInt(bytes.getShort(transport + 2)) : 0;
    }

    /** Whether it goes to this port, or comes from it. */
    public boolean usesPort(int port) {
        return sourcePort() == port || destinationPort() == port;
    }

    /** Whether it goes back to the side that opened the connection, as far as the ports show. */
    boolean isReply() {
        return sourcePort() < FIRST_EPHEMERAL_PORT && destinationPort() >= FIRST_EPHEMERAL_PORT;
    }

    /** What a rejecting firewall sends in its place: resets to both ends of a connection, or an ICMP error. */
    List<Packet> rejections() {
        if (!hasPorts()) return List.of();
        if (protocol() == UDP) return List.of(portUnreachable());
        int flags = bytes.get(transport + 13);
        int sequence = bytes.getInt(transport + 4);
        if ((flags & RST) != 0) return List.of(this);
        if ((flags & (SYN | ACK)) == SYN) return List.of(reset(true, 0, sequence + 1, RST | ACK));
        return List.of(reset(true, bytes.getInt(transport + 8), 0, RST), reset(false, sequence, 0, RST));
    }

    private Packet reset(boolean back, int sequence, int acknowledged, int flags) {
        int ports = bytes.getInt(transport);
        ByteBuffer segment = ByteBuffer.allocate(HEADER_BYTES)
                .putInt(back ? Integer.rotateLeft(ports, 16) : ports)
                .putInt(sequence)
                .putInt(acknowledged)
                .put((byte) (HEADER_BYTES / 4 << 4))
                .put((byte) flags);
        ByteBuffer withPseudoHeader = ByteBuffer.allocate(12 + HEADER_BYTES)
                .putInt(source())
                .putInt(destination())
                .putShort(TCP)
                .putShort((short) HEADER_BYTES)
                .put(segment.array());
        return carrying(back, TCP, segment.putShort(16, checksum(withPseudoHeader)));
    }

    private Packet portUnreachable() {
        int quoted = transport - IP + 8;
        ByteBuffer message =
                ByteBuffer.allocate(8 + quoted).putShort(PORT_UNREACHABLE).put(8, frame(), IP, quoted);
        return carrying(true, ICMP, message.putShort(2, checksum(message)));
    }

    /** A new packet between the same hosts. */
    private Packet carrying(boolean back, byte protocol, ByteBuffer payload) {
        int length = HEADER_BYTES + payload.capacity();
        ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES)
                .put(0, (byte) 0x45) // version 4, no options
                .putShort(2, (short) length)
                .put(8, (byte) 64) // time to live
                .put(9, protocol)
                .putInt(12, back ? destination() : source())
                .putInt(16, back ? source() : destination());
        header.putShort(10, checksum(header));
        return new Packet(ByteBuffer.allocate(IP + length)
                .position(ETHERNET)
                .put(frame(), ETHERNET, IP - ETHERNET)
                .put(header.array())
                .put(payload.rewind())
                .array());
    }

    /** The Internet checksum (RFC 1071) of an even number of bytes. */
    private static short checksum(ByteBuffer data) {
        int sum = 0;
        for (int at = 0; at < data.capacity(); at += 2) sum += Short.toUnsignedInt(data.getShort(at));
        while (sum > 0xffff) sum = (sum & 0xffff) + (sum >>> 16);
        return (short) ~sum;
    }
}
