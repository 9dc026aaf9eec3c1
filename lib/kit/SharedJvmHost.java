package kit;

/** A host in a JVM that belongs to another program, such as JUnit. Its ports and earlier processes are no leftovers. */
public interface SharedJvmHost extends Case.Host {}
