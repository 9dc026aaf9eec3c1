package jupiter;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import kit.AssertStatements;
import kit.Case;
import kit.Skipped;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.ReflectionSupport;
import org.opentest4j.TestAbortedException;

/** Runs each test method with a {@link Case} parameter as the body of a case; also repeated and parameterized ones. */
public final class CasebookExtension implements ParameterResolver, InvocationInterceptor {
    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == Case.class;
    }

    /** A placeholder: the case exists only while its body runs. */
    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        if (context.getTestMethod()
                .filter(parameter.getDeclaringExecutable()::equals)
                .isEmpty()) throw new ParameterResolutionException("only a test method can take a Case");
        return null;
    }

    @Override
    public void interceptTestTemplateMethod(
            Invocation<Void> invocation, ReflectiveInvocationContext<Method> call, ExtensionContext context)
            throws Throwable {
        interceptTestMethod(invocation, call, context);
    }

    @Override
    public void interceptTestMethod(
            Invocation<Void> invocation, ReflectiveInvocationContext<Method> call, ExtensionContext context)
            throws Throwable {
        Method method = call.getExecutable();
        int index = List.of(method.getParameterTypes()).indexOf(Case.class);
        if (index < 0) {
            invocation.proceed();
            return;
        }
        invocation.skip();
        AssertStatements.requireEnabled(method.getDeclaringClass());
        Optional<CasebookTest> settings = AnnotationSupport.findAnnotation(method, CasebookTest.class);
        var run = new MethodRun(
                context.getRequiredTestClass().getSimpleName() + "#" + method.getName(),
                settings.map(CasebookTest::system).orElse("service"));
        run.execute(settings.map(CasebookTest::options).orElse(new String[0]), c -> {
            Object[] arguments = call.getArguments().toArray();
            arguments[index] = c;
            try {
                ReflectionSupport.invokeMethod(method, call.getTarget().orElse(null), arguments);
            } catch (TestAbortedException e) {
                throw new Skipped(e.getMessage());
            }
        });
    }
}
