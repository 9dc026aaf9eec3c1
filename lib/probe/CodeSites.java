package probe;

import com.github.icedland.iced.x86.FlowControl;
import com.github.icedland.iced.x86.Instruction;
import com.github.icedland.iced.x86.Mnemonic;
import com.github.icedland.iced.x86.OpKind;
import com.github.icedland.iced.x86.Register;
import com.github.icedland.iced.x86.dec.ByteArrayCodeReader;
import com.github.icedland.iced.x86.dec.Decoder;
import com.google.common.cache.CacheBuilder;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import kit.Unchecked;

/** The calls, atomic instructions and memory accesses of a program's own code, at which another thread could matter. */
public final class CodeSites {
    private static final Map<ElfImage, CodeSites> DECODED =
            CacheBuilder.newBuilder().weakKeys().<ElfImage, CodeSites>build().asMap();
    private static final Pattern RUNTIME_HELPER = Pattern.compile("runtime\\.(morestack|panic[A-Z]|gcWrite|duff).*");
    private static final Set<Integer> NO_ACCESS = Set.of(Mnemonic.LEA, Mnemonic.NOP);

    private final NavigableMap<Integer, Site> byOffset = new TreeMap<>();
    /** A large program has more sites than fit into the heap, so a function is decoded only when it is needed. */
    private final NavigableMap<Integer, Body> bodies = new TreeMap<>();

    private final Set<Body> decoded = new HashSet<>();

    private record Body(ElfImage.Entry entry, int end) {}

    /**
     * One instruction.
     *
     * @param offset that in the file
     * @param synchronizes false for a plain load or store
     */
    public record Site(String function, int inFunction, int offset, byte firstByte, boolean synchronizes) {
        /** Its name, which holds for one build. */
        public String place() {
            return function + "+" + inFunction;
        }
    }

    /** The sites of a file that a process has loaded. The bias turns their offsets into addresses. */
    public static final class Loaded {
        private final ElfImage image;
        private final Path file;
        /** A mapping keeps the code if the file is deleted or replaced while its process runs. */
        private final ByteBuffer bytes;

        private final long bias;

        Loaded(AddressSpace.Mapping mapping, Path file) {
            this.file = file;
            bytes = Unchecked.get(() -> {
                try (FileChannel channel = FileChannel.open(file)) {
                    return channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size());
                }
            });
            image = mapping.image();
            bias = mapping.region().bias();
        }

        public long bias() {
            return bias;
        }

        /** In ascending order. This decodes the whole program. */
        public Collection<Site> all() {
            return code().all(this);
        }

        public Optional<Site> at(int offset) {
            return code().at(offset, this);
        }

        /** The later sites of the function at this offset. */
        public List<Site> after(int offset) {
            return code().after(offset, this);
        }

        public Optional<String> sourceOf(Site site) {
            return image.sourceAt(site.offset, file);
        }

        boolean hasSites() {
            return code().hasSites(this);
        }

        private CodeSites code() {
            return DECODED.computeIfAbsent(image, CodeSites::new);
        }
    }

    private CodeSites(ElfImage image) {
        List<ElfImage.Entry> entries = List.copyOf(image.entriesBetween(0, Integer.MAX_VALUE));
        for (int i = 0; i < entries.size(); i++) {
            ElfImage.Entry entry = entries.get(i);
            int end = i + 1 < entries.size() ? entries.get(i + 1).offset() : image.codeEnd();
            if (NativeStacks.hasSymbol(entry.function()) && image.ownFunctions().containsKey(entry.function()))
                bodies.put(entry.offset(), new Body(entry, end));
        }
    }

    private synchronized Collection<Site> all(Loaded program) {
        bodies.values().forEach(body -> decode(body, program));
        return Collections.unmodifiableCollection(byOffset.values());
    }

    private synchronized Optional<Site> at(int offset, Loaded program) {
        return Optional.ofNullable(sitesOfFunctionAt(offset, program).get(offset));
    }

    private synchronized List<Site> after(int offset, Loaded program) {
        return List.copyOf(
                sitesOfFunctionAt(offset, program).tailMap(offset, false).values());
    }

    private synchronized boolean hasSites(Loaded program) {
        return bodies.keySet().stream()
                .anyMatch(entry -> !sitesOfFunctionAt(entry, program).isEmpty());
    }

    /** Decodes the function that contains this offset, and returns a view of its sites. */
    private NavigableMap<Integer, Site> sitesOfFunctionAt(int offset, Loaded program) {
        Map.Entry<Integer, Body> around = bodies.floorEntry(offset);
        if (around == null || offset >= around.getValue().end) return Collections.emptyNavigableMap();
        decode(around.getValue(), program);
        return byOffset.subMap(around.getKey(), true, around.getValue().end, false);
    }

    private void decode(Body body, Loaded program) {
        if (decoded.contains(body)) return;
        byte[] code = new byte[body.end - body.entry.offset()];
        program.bytes.get(body.entry.offset(), code);
        addFunction(program.image, body.entry, code);
        decoded.add(body);
    }

    /** Follows the jumps from the entry, since a trap in a table between instructions would damage its data. */
    private void addFunction(ElfImage image, ElfImage.Entry entry, byte[] code) {
        var reader = new ByteArrayCodeReader(code);
        var decoder = new Decoder(Long.SIZE, reader, 0);
        var seen = new BitSet();
        Deque<Long> pending = new ArrayDeque<>(List.of(0L));
        while (!pending.isEmpty()) {
            long at = pending.pop();
            if (at < 0 || at >= code.length || seen.get((int) at)) continue;
            seen.set((int) at);
            reader.setPosition((int) at);
            decoder.setIP(at);
            Instruction next = decoder.decode();
            boolean synchronizes = isAtomic(next) || isCallOfInterest(next, image, entry);
            if (synchronizes || accessesSharedMemory(next, image)) {
                int offset = entry.offset() + (int) at;
                byOffset.put(offset, new Site(entry.function(), (int) at, offset, code[(int) at], synchronizes));
            }
            pending.addAll(successors(next));
        }
    }

    private static List<Long> successors(Instruction instruction) {
        return switch (instruction.getFlowControl()) {
            case FlowControl.NEXT, FlowControl.CALL, FlowControl.INDIRECT_CALL -> List.of(instruction.getNextIP());
            case FlowControl.CONDITIONAL_BRANCH -> List.of(instruction.getNextIP(), instruction.getNearBranchTarget());
            case FlowControl.UNCONDITIONAL_BRANCH -> List.of(instruction.getNearBranchTarget());
            default -> List.of();
        };
    }

    private static boolean isAtomic(Instruction instruction) {
        return instruction.getLockPrefix() || (instruction.getMnemonic() == Mnemonic.XCHG && usesMemory(instruction));
    }

    private static boolean isCallOfInterest(Instruction instruction, ElfImage image, ElfImage.Entry caller) {
        return instruction.getMnemonic() == Mnemonic.CALL
                && image.entryAt(caller.offset() + instruction.getNearBranchTarget())
                        .filter(callee ->
                                RUNTIME_HELPER.matcher(callee.function()).matches())
                        .isEmpty();
    }

    /** The stack and the thread's own variables are not shared. Go keeps those at r14. */
    private static boolean accessesSharedMemory(Instruction instruction, ElfImage image) {
        int base = instruction.getMemoryBase();
        return usesMemory(instruction)
                && instruction.getFlowControl() == FlowControl.NEXT
                && !NO_ACCESS.contains(instruction.getMnemonic())
                && instruction.getSegmentPrefix() == Register.NONE
                && base != Register.RSP
                && base != Register.RBP
                && !(base == Register.R14 && image.isGo());
    }

    private static boolean usesMemory(Instruction instruction) {
        return IntStream.range(0, instruction.getOpCount()).anyMatch(i -> instruction.getOpKind(i) == OpKind.MEMORY);
    }
}
