package kit.os;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.endsWith;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NamespacesTest {
    @ParameterizedTest
    @CsvSource({
        "kernel/apparmor_restrict_unprivileged_userns,1,kernel.apparmor_restrict_unprivileged_userns=0",
        "kernel/unprivileged_userns_clone,0,kernel.unprivileged_userns_clone=1",
        "user/max_user_namespaces,0,user.max_user_namespaces=15000",
        "kernel/unprivileged_userns_clone,1,--privileged"
    })
    void theRemedyNamesTheSettingThatForbidsThem(String setting, String value, String remedy, @TempDir Path sysctl)
            throws IOException {
        Files.createDirectories(sysctl.resolve(setting).getParent());
        Files.writeString(sysctl.resolve(setting), value + "\n");
        assertThat(Namespaces.remedy(sysctl, "util-linux"), endsWith(remedy));
    }
}
