package kit.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.html.HtmlEscapers;
import com.google.common.net.UrlEscapers;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.commons.lang3.StringUtils;

/** Random secrets of 4 to 40 characters, encoded by other libraries than the one under test. */
public final class SecretSamples {
    private static final String LETTERS = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789";
    private static final String PUNCTUATION = "!\"#$%&'()+,-./:;<=>?@[\\]^_`{|}~ é";

    /** An encoded secret, and the part of it that gives the secret away. Both have a character for each byte. */
    public record Sample(String encoding, String text, String telltale) {
        Sample(String encoding, String text) {
            this(encoding, bytes(text), bytes(text));
        }
    }

    private SecretSamples() {}

    /** One of each length. Each second one has punctuation. */
    public static List<String> secrets(long seed) {
        var random = new Random(seed);
        return IntStream.rangeClosed(4, 40)
                .mapToObj(length -> draw(random, LETTERS, 2)
                        + draw(random, random.nextBoolean() ? LETTERS : LETTERS + PUNCTUATION, length - 3)
                        + draw(random, LETTERS, 1))
                .toList();
    }

    private static String draw(Random random, String alphabet, int count) {
        return random.ints(count, 0, alphabet.length())
                .mapToObj(index -> alphabet.substring(index, index + 1))
                .collect(Collectors.joining());
    }

    public static List<Sample> of(String secret) {
        byte[] utf8 = secret.getBytes(UTF_8);
        String little = new String(secret.getBytes(UTF_16LE), ISO_8859_1);
        String big = new String(secret.getBytes(UTF_16BE), ISO_8859_1);
        List<Sample> samples = new ArrayList<>(List.of(
                new Sample("plain", secret),
                new Sample("hex", HexFormat.of().formatHex(utf8)),
                new Sample("upper-case hex", HexFormat.of().withUpperCase().formatHex(utf8)),
                new Sample("form", URLEncoder.encode(secret, UTF_8)),
                new Sample(
                        "URL parameter", UrlEscapers.urlFormParameterEscaper().escape(secret)),
                new Sample("JSON", StringUtils.unwrap(Json.line(secret), '"')),
                new Sample("HTML", HtmlEscapers.htmlEscaper().escape(secret)),
                new Sample("shell", secret.replace("'", "'\\''")),
                new Sample("UTF-16LE", little, little),
                new Sample("UTF-16BE", big, big)));
        for (int offset = 0; offset < 3; offset++) {
            samples.add(base64("Base64 at " + offset, Base64.getEncoder(), utf8, offset));
            samples.add(base64("URL-safe Base64 at " + offset, Base64.getUrlEncoder(), utf8, offset));
        }
        return samples;
    }

    /** The telltale part is the same between any neighbours. */
    private static Sample base64(String name, Base64.Encoder encoder, byte[] secret, int offset) {
        String amidZeros = encoder.encodeToString(surrounded(secret, offset, (byte) 0));
        String amidOnes = encoder.encodeToString(surrounded(secret, offset, (byte) -1));
        String same = IntStream.range(0, amidZeros.length())
                .filter(i -> amidZeros.charAt(i) == amidOnes.charAt(i) && amidZeros.charAt(i) != '=')
                .mapToObj(i -> amidZeros.substring(i, i + 1))
                .collect(Collectors.joining());
        return new Sample(name, encoder.encodeToString(surrounded(secret, offset, (byte) ':')), same);
    }

    private static byte[] surrounded(byte[] secret, int offset, byte neighbour) {
        byte[] all = new byte[3 + offset + secret.length + 2];
        Arrays.fill(all, neighbour);
        System.arraycopy(secret, 0, all, 3 + offset, secret.length);
        return all;
    }

    private static String bytes(String text) {
        return new String(text.getBytes(UTF_8), ISO_8859_1);
    }

    /** The samples that this content gives away. */
    public static List<Sample> foundIn(byte[] content, List<Sample> samples) {
        String text = new String(content, ISO_8859_1);
        return samples.stream().filter(sample -> text.contains(sample.telltale)).toList();
    }
}
