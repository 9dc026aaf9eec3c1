package deploy.remote;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.endsWith;
import static org.hamcrest.Matchers.is;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real etcd in podman's containers and in pods, where the programs for that are installed. */
class ContainersTest {
    private static final String BROKEN = "for n in /run/netns/*; do nsenter --net=$n nft list tables; done;"
            + " grep -hs '^State:.T' /proc/*/status";
    private static final Duration BOUND = Duration.ofSeconds(90);

    @TempDir
    Path folder;

    @Test
    void aNewProjectGoesAndAJoinedOneIsMended() throws IOException {
        String on = "--on compose:compose.yaml";
        try (var lab = new Lab(folder, "podman", "runc", "busybox", "docker-compose", "/usr/lib/podman/netavark")) {
            assertThat(lab.sh("sh \"$FILES/engines.sh\" compose"), endsWith("ready"));
            assertThat(lab.run(on), containsString("1 PASS in"));
            assertThat(lab.sh("podman ps -aq; podman volume ls -q"), is(""));

            lab.sh("sed 's,/usr:/usr:ro,./mine:/mine,' compose.yaml > shared.yaml");
            assertThat(lab.run("--on compose:shared.yaml"), containsString("a new project would write to"));

            lab.sh("docker-compose up -d");
            assertThat(lab.run(on), containsString("this project is running, and cases would write to it"));
            assertThat(
                    "another file of the folder is not joined",
                    lab.run("--on compose:shared.yaml --yes"),
                    containsString("a new project would write to"));
            lab.hold(on + " --yes");
            String states = BROKEN + "; podman ps -aq | xargs podman inspect -f '{{.State.Status}}' | xargs";
            assertThat(lab.sh(states), allOf(containsString("table inet casebook-"), containsString("paused")));
            lab.killRun();
            lab.await(states, is("running running running"), BOUND);
            lab.sh("docker-compose down -v -t 0");
        }
    }

    @Test
    void podsAreBrokenOnlyWithConsentAndAreMended() throws IOException {
        String on = "--on kubernetes:statefulset/kv --yes";
        try (var lab = new Lab(folder, "podman", "busybox", "containerd", "kubelet", "/usr/lib/cni/bridge")) {
            assertThat(lab.sh("sh \"$FILES/engines.sh\" kubernetes"), endsWith("ready"));
            assertThat(lab.run(on), containsString("kv in the context lab may be in production"));
            lab.sh("kubectl label statefulset kv casebook/may-break=true");
            assertThat(lab.run(on), containsString("1 PASS in"));

            lab.hold(on);
            assertThat(lab.sh(BROKEN), allOf(containsString("table inet casebook-"), containsString("stopped")));
            lab.killRun();
            lab.await(BROKEN + "; kubectl get pods -o name | xargs", is("pod/kv-0 pod/kv-1 pod/kv-2"), BOUND);
            lab.sh("kubectl delete statefulset kv --cascade=foreground");
        }
    }

    @Test
    void theComposeFileOfTheManualWorks() throws IOException {
        try (var lab = new Lab(folder, "podman", "runc", "busybox", "docker-compose", "/usr/lib/podman/aardvark-dns")) {
            assertThat(lab.sh("sh \"$FILES/engines.sh\" compose_of_the_manual"), endsWith("ready"));
            assertThat(lab.run("--on compose:$CASEBOOK_HOME/docs/examples/compose.yaml"), containsString("1 PASS in"));
        }
    }

    @Test
    void theStatefulSetOfTheManualWorksAndIsMendedWhenTheConnectionFallsSilent() throws IOException {
        String on = "--on kubernetes:statefulset/kv --yes";
        try (var lab = new Lab(
                folder,
                "podman",
                "busybox",
                "containerd",
                "kubelet",
                "kube-scheduler",
                "coredns",
                "/usr/lib/cni/bridge")) {
            assertThat(lab.sh("sh \"$FILES/engines.sh\" kubernetes_of_the_manual"), endsWith("ready"));
            assertThat(lab.run(on), containsString("1 PASS in"));

            lab.hold(on);
            assertThat(lab.sh(BROKEN), allOf(containsString("table inet casebook-"), containsString("stopped")));
            lab.sh("nft 'add table inet lab; add chain inet lab out { type filter hook output priority 0; };"
                    + " add rule inet lab out tcp dport 10250 drop'"); // to the kubelet, which carries kubectl exec
            lab.await(BROKEN, is(""), BOUND);
            lab.killRun();
            lab.sh("nft delete table inet lab; kubectl delete statefulset kv --cascade=foreground");
        }
    }
}
