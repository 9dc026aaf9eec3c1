package systems.own;

import java.util.Collection;

/**
 * Of a cluster, whatever the kind of its server.
 *
 * @param prefix of its nodes' names
 * @param links whether faults can act between nodes
 * @param wanted how many nodes the case counts on; servers that run already may be more or fewer
 */
record Shape(String prefix, Collection<Integer> ids, boolean links, int wanted) {
    String name(int id) {
        return prefix + "n" + id;
    }
}
