package runner;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kit.Header;
import kit.Repository;
import kit.Unchecked;
import kit.UsageError;

/** Cases of the user's, outside the collection, which a command line names by their files. Their numbers may be those of the collection's. */
record OwnCases(List<Path> files) {
    /** Takes them out of the words, which then hold what selects cases of the collection. */
    static OwnCases takenFrom(List<String> words, Repository repository) {
        List<Path> files = new ArrayList<>();
        words.removeIf(word -> {
            Optional<Path> file = fileOf(word, repository);
            file.filter(it -> !files.contains(it)).ifPresent(files::add);
            return file.isPresent();
        });
        return new OwnCases(List.copyOf(files));
    }

    /** A scratch file in cases/ is found by its name, too. */
    private static Optional<Path> fileOf(String word, Repository repository) {
        Path file = Path.of(word).toAbsolutePath().normalize();
        boolean isOutside = word.endsWith(".java")
                && Files.isRegularFile(file)
                && !Unchecked.get(() -> Files.isSameFile(repository.cases(), file.getParent()));
        if (isOutside) return Optional.of(file);
        if (word.matches("[\\d,-]*") || file.getFileName() == null) return Optional.empty();
        return repository.scratchFiles().stream()
                .filter(scratch -> Header.nameOf(scratch).equals(Header.nameOf(file)))
                .findFirst();
    }

    /** What is asked for. @param all of the collection, and these */
    List<CaseFile> with(RunOptions asked, List<CaseFile> all) {
        List<CaseFile> ours =
                all.stream().filter(f -> !files.contains(f.file())).toList();
        List<CaseFile> selected =
                files.isEmpty() || !asked.words.isEmpty() ? asked.selection().of(ours) : List.of();
        List<CaseFile> both = Stream.concat(selected.stream(), all.stream().filter(f -> files.contains(f.file())))
                .toList();
        for (CaseFile f : both)
            if (both.stream().filter(other -> other.name().equals(f.name())).count() > 1)
                throw new UsageError("two of the selected cases are called " + f.name()
                        + ", so their results would collide: run them one after the other");
        return both;
    }
}
