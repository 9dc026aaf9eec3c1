package systems.declared;

/**
 * One node of a service.
 *
 * @param id in the whole system, as steps name it
 * @param number within its service, from 1
 */
record Member(int id, ServiceEntry service, int number) {
    /** As logs and placeholders call it: {@code api}, or {@code db2} in a service of several nodes. */
    String name() {
        return service.nodes.size() == 1 ? service.name : service.name + number;
    }

    @Override
    public String toString() {
        return name();
    }
}
