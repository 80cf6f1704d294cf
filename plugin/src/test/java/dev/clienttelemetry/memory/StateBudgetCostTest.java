/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.memory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.metrics.StateDropReason;
import dev.clienttelemetry.metrics.TelemetryMetrics;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.ToLongBiFunction;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.ClassWriter;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import net.bytebuddy.jar.asm.Type;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Measures the work that new instances cause in a full budget, as the number of method calls within this package. */
class StateBudgetCostTest {
    /** A search of all owners would cost 32 times as much, and a search of a tree costs 13/8 times as much. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @SuppressWarnings("unchecked")
    void aNewInstanceDoesNotSearchAllOwners(boolean anonymous) throws ReflectiveOperationException {
        ToLongBiFunction<Integer, Boolean> calls = (ToLongBiFunction<Integer, Boolean>) new CountingLoader()
                .loadClass(NewInstances.class.getName())
                .getConstructor()
                .newInstance();

        assertThat(calls.applyAsLong(8192, anonymous)).isLessThan(2 * calls.applyAsLong(256, anonymous));
    }

    /** Fills a budget with a number of owners, and returns the calls for 100 instances of further owners. */
    public static final class NewInstances implements ToLongBiFunction<Integer, Boolean> {
        /** Incremented by the code that {@link CountingLoader} inserts. */
        static long calls;

        @Override
        public long applyAsLong(Integer owners, Boolean anonymous) {
            TelemetryMetrics metrics = new TelemetryMetrics();
            StateBudget budget = new StateBudget(owners * 6000L, metrics, () -> 0);
            int number = 0;
            while (budget.bytes() < owners * 6000L * 7 / 8 - 6000) {
                budget.leaseForInstance(owner(number++, anonymous), 5000, () -> {});
            }
            calls = 0;
            for (int i = 0; i < 100; i++) {
                budget.leaseForInstance(owner(number++, anonymous), 2000, () -> {});
                budget.reclaim();
            }
            assertThat(metrics.stateDropped().total(StateDropReason.EVICTED)).isGreaterThan(25);
            return calls;
        }

        private static Owner owner(int number, boolean anonymous) {
            return anonymous ? new Owner("User:ANONYMOUS", "2001:db8::" + number) : new Owner("User:" + number, "");
        }
    }

    /** Loads its own copies of this package's classes, in which every method increments {@link NewInstances#calls}. */
    private static final class CountingLoader extends ClassLoader {
        CountingLoader() {
            super(StateBudget.class.getClassLoader());
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (!name.startsWith(StateBudget.class.getPackageName())) {
                return super.loadClass(name, resolve);
            }
            try (InputStream in = getResourceAsStream(name.replace('.', '/') + ".class")) {
                ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
                new ClassReader(in.readAllBytes()).accept(new CallCounter(writer), 0);
                byte[] bytes = writer.toByteArray();
                Class<?> loaded = findLoadedClass(name);
                return loaded != null ? loaded : defineClass(name, bytes, 0, bytes.length);
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }
    }

    private static final class CallCounter extends ClassVisitor {
        CallCounter(ClassWriter writer) {
            super(Opcodes.ASM9, writer);
        }

        @Override
        public MethodVisitor visitMethod(int access, String name, String type, String signature, String[] thrown) {
            return new MethodVisitor(api, super.visitMethod(access, name, type, signature, thrown)) {
                @Override
                public void visitCode() {
                    String counter = Type.getInternalName(NewInstances.class);
                    super.visitCode();
                    visitFieldInsn(Opcodes.GETSTATIC, counter, "calls", "J");
                    visitInsn(Opcodes.LCONST_1);
                    visitInsn(Opcodes.LADD);
                    visitFieldInsn(Opcodes.PUTSTATIC, counter, "calls", "J");
                }
            };
        }
    }
}
