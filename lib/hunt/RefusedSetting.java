package hunt;

import kit.Skipped;

/** A cluster did not start with a drawn value that its driver need not support. The hunt goes on without that value. */
public final class RefusedSetting extends Skipped {
    /** Such as {@code nodes=1}. */
    public final String setting;

    public RefusedSetting(String setting, String reason) {
        super(reason);
        this.setting = setting;
    }
}
