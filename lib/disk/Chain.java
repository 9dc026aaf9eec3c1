package disk;

import java.util.Objects;

/** An immutable list that grows in constant time, and finds an element in logarithmic time by skew-binary jumps. */
final class Chain<T> {
    private final T last;
    private final int size;
    private final Chain<T> previous;
    private final Chain<T> jump;

    Chain() {
        last = null;
        size = 0;
        previous = this;
        jump = this;
    }

    private Chain(Chain<T> previous, T last) {
        this.last = last;
        this.previous = previous;
        size = previous.size + 1;
        Chain<T> near = previous.jump;
        jump = previous.size - near.size == near.size - near.jump.size ? near.jump : previous;
    }

    Chain<T> plus(T element) {
        return new Chain<>(this, element);
    }

    Chain<T> withoutLast() {
        return previous;
    }

    int size() {
        return size;
    }

    T get(int index) {
        Objects.checkIndex(index, size);
        Chain<T> link = this;
        while (link.size > index + 1) link = link.jump.size > index ? link.jump : link.previous;
        return link.last;
    }
}
