package simulation.machine;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;
import simulation.kernel.Call;
import simulation.kernel.Kernel;
import simulation.kernel.Memory;
import simulation.kernel.Sys;
import trace.NativeFiles;

/** The calls that return names with inode numbers: getdents, and readlink in /proc. */
final class NameCalls {
    private static final Pattern UNNAMED_FILE = Pattern.compile("(\\w+):\\[(\\d{1,18})]");
    // the offsets in a directory entry, which begins with its inode
    private static final int NEXT_POSITION = 8;
    private static final int LENGTH = 16;
    private static final int OLD_NAME = 18;
    private static final int NAME = 19;

    private final FileNumbers numbers;
    private final Set<Path> unlisted;

    private record Entry(int offset, int length, String name) {}

    NameCalls(FileNumbers numbers, Set<Path> unlisted) {
        this.numbers = numbers;
        this.unlisted = unlisted;
    }

    void install(Kernel kernel) {
        kernel.handle(Sys.GETDENTS, call -> list(call, OLD_NAME));
        kernel.handle(Sys.GETDENTS64, call -> list(call, NAME));
        kernel.handle(Sys.READLINK, call -> readLink(call, call.argument(1), call.intArgument(2)));
        kernel.handle(Sys.READLINKAT, call -> readLink(call, call.argument(2), call.intArgument(3)));
    }

    /** The order in an outer folder differs between disks, so each answer is sorted. Its positions keep their order. */
    private void list(Call call, int nameOffset) {
        int length = (int) call.run();
        if (length <= 0) return;
        String folder = call.thread().tracee().files().pathOf(call.intArgument(0));
        long device = NativeFiles.status(folder).map(it -> it.id().device()).orElse(FileNumbers.UNNAMED);
        ByteBuffer real = call.memory().read(call.argument(1), length);
        List<Entry> entries = entries(real, nameOffset);
        List<Entry> ordered = new ArrayList<>(entries);
        if (!numbers.isStore(device) && !numbers.isProc(device)) {
            ordered.sort(Comparator.comparing(Entry::name));
            unlistedIn(folder).forEach(name -> ordered.removeIf(it -> it.name().startsWith(name + "\0")));
        }
        if (ordered.isEmpty()) { // an empty answer would end the listing
            list(call, nameOffset);
            return;
        }
        ByteBuffer shown =
                Memory.struct(ordered.stream().mapToInt(Entry::length).sum());
        int hidden = entries.size() - ordered.size();
        int offset = 0;
        for (int i = 0; i < ordered.size(); i++) {
            Entry entry = ordered.get(i);
            shown.put(offset, real, entry.offset(), entry.length());
            shown.putLong(offset, numbers.inode(device, real.getLong(entry.offset())));
            shown.putLong(
                    offset + NEXT_POSITION, real.getLong(entries.get(i + hidden).offset() + NEXT_POSITION));
            offset += entry.length();
        }
        call.memory().write(call.argument(1), shown);
        call.answer(offset);
    }

    /** The names as an {@link Entry} has them, one character for each byte. */
    private Stream<String> unlistedIn(String descriptorPath) {
        String folder = NativeFiles.linkTarget(descriptorPath).orElse("");
        return unlisted.stream()
                .filter(path -> path.getParent().toString().equals(folder))
                .map(path -> path.getFileName().toString().getBytes(StandardCharsets.UTF_8))
                .map(name -> new String(name, StandardCharsets.ISO_8859_1));
    }

    private static List<Entry> entries(ByteBuffer bytes, int nameOffset) {
        List<Entry> entries = new ArrayList<>();
        for (int offset = 0; offset < bytes.limit(); offset += entries.getLast().length()) {
            int length = bytes.getShort(offset + LENGTH);
            // The name ends with a zero byte, so the padding after it never decides a comparison.
            var name = StandardCharsets.ISO_8859_1
                    .decode(bytes.slice(offset + nameOffset, length - nameOffset))
                    .toString();
            entries.add(new Entry(offset, length, name));
        }
        return entries;
    }

    private void readLink(Call call, long buffer, int capacity) {
        FileArgument link = FileArgument.of(call);
        String name = link.name(call);
        boolean mayBeInProc = !name.startsWith("/") || name.startsWith("/proc/") || name.startsWith("/dev/");
        if (!mayBeInProc || capacity <= 0) return;
        long scratch = call.thread().push(new byte[Hardware.PAGE_BYTES]);
        int length = (int) call.runAs(Sys.READLINKAT, link.directory(), link.path(), scratch, Hardware.PAGE_BYTES);
        if (length < 0) return;
        String target = new String(call.memory().readBytes(scratch, length), StandardCharsets.ISO_8859_1);
        Matcher unnamed = UNNAMED_FILE.matcher(target);
        if (unnamed.matches()) {
            long inode = numbers.inode(FileNumbers.UNNAMED, Long.parseLong(unnamed.group(2)));
            target = unnamed.group(1) + ":[" + inode + "]";
        }
        byte[] shown = StringUtils.left(target, capacity).getBytes(StandardCharsets.ISO_8859_1);
        call.memory().write(buffer, shown);
        call.answer(shown.length);
    }
}
