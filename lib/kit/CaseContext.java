package kit;

import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;

/**
 * Carries arguments across code that passes only a {@link Case} on, such as a user's code between a hunt and its
 * deployment. Use a parameter wherever one is possible.
 *
 * <p>All threads of the case see a value until the {@link Case#scoped} block or the rehearsal that bound it ends. It
 * hides earlier values of its type meanwhile. A rehearsal begins without values.
 */
public final class CaseContext {
    private final Resources resources;
    private final Deque<Binding> bindings = new ConcurrentLinkedDeque<>();

    /** One bound value. Closing it unbinds the value before its scope ends. */
    public final class Binding implements AutoCloseable {
        private final Class<?> type;
        private final Object value;

        private Binding(Class<?> type, Object value) {
            this.type = type;
            this.value = value;
        }

        @Override
        public void close() {
            bindings.remove(this);
        }
    }

    CaseContext(Resources resources) {
        this.resources = resources;
    }

    public <T> Binding bind(Class<T> type, T value) {
        var binding = new Binding(type, value);
        bindings.addFirst(binding);
        return resources.add(binding);
    }

    public <T> Optional<T> find(Class<T> type) {
        return bindings.stream()
                .filter(binding -> binding.type == type)
                .findFirst()
                .map(binding -> type.cast(binding.value));
    }
}
