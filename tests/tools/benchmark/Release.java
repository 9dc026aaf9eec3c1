package benchmark;

import java.util.List;
import java.util.Optional;

/** A release of a product. It is hunted once, for all entries that name it. */
record Release(Product product, String version) {
    /**
     * Selects a product's hunt. There is no place for further options, so no entry can tune its hunt.
     *
     * @param target empty if there is a driver
     * @param program the name on the PATH, without the version; empty for a product from Maven Central
     */
    record Product(String name, String huntCase, String target, String driver, String program, boolean inSubset) {}

    String name() {
        return product.name() + "@" + version;
    }

    Optional<String> program() {
        return product.program().isEmpty() ? Optional.empty() : Optional.of(product.program() + "-" + version);
    }

    /** Returns the runner's arguments that are the same on each machine. */
    List<String> selection() {
        if (!product.driver().isEmpty()) return List.of(product.huntCase(), "--driver", product.driver());
        String suffix = program().isPresent() ? "" : "@" + version;
        return List.of(product.huntCase(), "--target", product.target() + suffix);
    }
}
