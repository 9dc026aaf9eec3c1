package lint;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchRule;
import hunt.Target;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import workload.Op;
import workload.Workload;

/** Workloads, operations and targets start no threads, and do not pace themselves. */
final class ThreadRule {
    static final ArchRule RULE = noClasses()
            .that(describe("belong to a workload, an operation or a target", ThreadRule::appliesTo))
            .should()
            .accessTargetWhere(describe("it starts a thread or sleeps", ThreadRule::isForbidden))
            .because("the workload runner owns all clients");

    /** Matches {@code CLASS#MEMBER}. */
    private static final Pattern FORBIDDEN = Pattern.compile(String.join(
            "|",
            "java.lang.Thread#(<init>|start.*|ofPlatform|ofVirtual|sleep)",
            "java.lang.Thread.Builder.*",
            "java.util.Timer#.*",
            "java.util.concurrent.\\w*(Executor|ForkJoin|Recursive|ThreadFactory|StructuredTaskScope).*",
            "java.util.concurrent.(CompletableFuture|CompletionStage)#(.*Async|delayedExecutor)",
            "java.util.concurrent.(TimeUnit#sleep|locks.LockSupport#park.*)",
            "java.util..*#parallel.*",
            ".*#parallelStream",
            "kit.Together#.*"));

    private ThreadRule() {}

    private static boolean appliesTo(JavaClass type) {
        return type.getPackageName().matches("hunt\\.(?!execution|signals|clusters|lifecycle|simulated).*")
                || Stream.of(Workload.class, Target.class, Op.class).anyMatch(type::isAssignableTo)
                || type.getEnclosingClass().filter(ThreadRule::appliesTo).isPresent();
    }

    private static boolean isForbidden(JavaAccess<?> access) {
        return FORBIDDEN
                .matcher(access.getTargetOwner().getName() + "#" + access.getName())
                .matches();
    }
}
