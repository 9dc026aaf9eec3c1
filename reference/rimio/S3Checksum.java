package rimio;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;

/**
 * What a client announced about the bytes of a PUT, so that none gets lost on the way (docs/contracts/object-store.md#s3-gateway, clause 38). SDKs send one
 * by default, as a header or as a trailer of an aws-chunked body. Whatever cannot be verified is refused, in the words of S3.
 *
 * @param value in base64; null while the trailer that brings it is still to come
 */
record S3Checksum(Algorithm algorithm, String value) {
    private static final String PREFIX = "x-amz-checksum-";
    private static final String CHOICE = "x-amz-sdk-checksum-algorithm";
    /** Those of S3 that no JDK has. */
    private static final Set<String> MISSING = Set.of("xxhash3", "xxhash64", "xxhash128");
    /** Comes with a signed trailer. Signatures are not checked, as nothing else of the authorization is. */
    private static final String SIGNATURE = "x-amz-trailer-signature";

    enum Algorithm {
        CRC32(4),
        CRC32C(4),
        CRC64NVME(8),
        SHA1(20),
        SHA256(32),
        SHA512(64),
        MD5(16);

        private final int sizeBytes;

        Algorithm(int sizeBytes) {
            this.sizeBytes = sizeBytes;
        }

        String header() {
            return PREFIX + name().toLowerCase(Locale.ROOT);
        }

        String of(byte[] bytes) {
            return Base64.getEncoder()
                    .encodeToString(
                            switch (this) {
                                case CRC32 -> sum(new CRC32(), bytes);
                                case CRC32C -> sum(new CRC32C(), bytes);
                                case CRC64NVME -> sum(new Crc64Nvme(), bytes);
                                case SHA1 -> digest("SHA-1", bytes);
                                case SHA256 -> digest("SHA-256", bytes);
                                case SHA512 -> digest("SHA-512", bytes);
                                case MD5 -> digest("MD5", bytes);
                            });
        }

        private byte[] sum(Checksum sum, byte[] bytes) {
            sum.update(bytes, 0, bytes.length);
            var all = ByteBuffer.allocate(Long.BYTES).putLong(sum.getValue()).array();
            return Arrays.copyOfRange(all, Long.BYTES - sizeBytes, Long.BYTES);
        }

        private static byte[] digest(String name, byte[] bytes) {
            try {
                return MessageDigest.getInstance(name).digest(bytes);
            } catch (NoSuchAlgorithmException impossible) {
                throw new AssertionError("every JDK has " + name, impossible);
            }
        }

        /** @throws S3Error when the text is not the base64 form of as many bytes as this checksum has */
        private String valid(String text) {
            try {
                var bytes = Base64.getDecoder().decode(text);
                // The decoder takes text without its padding, S3 does not.
                if (bytes.length == sizeBytes
                        && Base64.getEncoder().encodeToString(bytes).equals(text)) return text;
            } catch (IllegalArgumentException notBase64) {
                // refused below, like a value of the wrong length
            }
            throw S3Error.invalidRequest(
                    "the value of " + header() + " is not the base64 form of " + sizeBytes + " bytes");
        }

        private static Algorithm ofHeader(String header) {
            for (var algorithm : values()) if (algorithm.header().equals(header)) return algorithm;
            if (MISSING.contains(header.substring(PREFIX.length())))
                throw S3Error.notImplemented("the checksum " + header);
            throw S3Error.invalidRequest("S3 has no checksum " + header);
        }
    }

    /** A presigned request may have one in its query, made before there was a body; like S3, nobody looks at that. */
    static Optional<S3Checksum> of(S3Request request) {
        var headers = request.headers().keySet().stream()
                .map(name -> name.toLowerCase(Locale.ROOT))
                .filter(name -> name.startsWith(PREFIX))
                .toList();
        var trailers = request.header("x-amz-trailer")
                .map(names -> List.of(names.toLowerCase(Locale.ROOT).split("[,\\s]+")))
                .orElse(List.of());
        for (var trailer : trailers)
            if (!trailer.startsWith(PREFIX))
                throw S3Error.invalidRequest("the trailer " + trailer + " that x-amz-trailer names is not supported");
        var choice = request.header(CHOICE);
        var all = Stream.concat(headers.stream(), trailers.stream()).toList();
        if (all.size() > 1)
            throw S3Error.invalidRequest("only one checksum is taken, not " + String.join(" and ", all));
        if (all.isEmpty() && choice.isPresent())
            throw S3Error.invalidRequest(
                    CHOICE + " is given, but no checksum, neither as a header nor by x-amz-trailer");
        if (all.isEmpty()) return Optional.empty();
        var algorithm = Algorithm.ofHeader(all.getFirst());
        if (choice.isPresent() && !choice.get().equalsIgnoreCase(algorithm.name()))
            throw S3Error.invalidRequest(
                    CHOICE + " is " + choice.get() + ", but the checksum is " + algorithm.header());
        return Optional.of(new S3Checksum(
                algorithm,
                trailers.isEmpty()
                        ? algorithm.valid(request.header(algorithm.header()).orElse(""))
                        : null));
    }

    /** The same with the value that a trailer brought. @throws S3Error when the trailers are not those that were announced */
    static Optional<S3Checksum> completed(Optional<S3Checksum> announced, S3Chunked.Payload payload) {
        var awaited = announced.filter(checksum -> checksum.value == null).map(S3Checksum::algorithm);
        for (var trailer : payload.trailers().keySet())
            if (!trailer.equals(SIGNATURE) && !awaited.map(Algorithm::header).equals(Optional.of(trailer)))
                throw S3Error.malformedTrailer("x-amz-trailer does not announce the trailer " + trailer);
        if (awaited.isEmpty()) return announced;
        var value = payload.trailers().get(awaited.get().header());
        if (value == null)
            throw S3Error.malformedTrailer(
                    "x-amz-trailer announces " + awaited.get().header() + ", which does not come");
        return Optional.of(new S3Checksum(awaited.get(), awaited.get().valid(value)));
    }

    boolean holds(byte[] bytes) {
        return algorithm.of(bytes).equals(value);
    }

    /** Says which one was verified. */
    S3Answer told(S3Answer answer) {
        return answer.with(algorithm.header(), value).with("x-amz-checksum-type", "FULL_OBJECT");
    }
}
