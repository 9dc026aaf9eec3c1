package benchmark;

import java.nio.file.Path;

/** Hunts one release with one seed. */
interface Hunter {
    /** The folder takes the logs and the evidence. */
    HuntResult hunt(Trial trial, Conditions conditions, Path folder);
}
