package io.arkeeper.member.server.internals;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/** Reaches a field of ZooKeeper's that has no getter. */
public final class PrivateField {
    private PrivateField() {}

    public static VarHandle of(Class<?> owner, String name, Class<?> type) {
        try {
            return MethodHandles.privateLookupIn(owner, MethodHandles.lookup()).findVarHandle(owner, name, type);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("ZooKeeper's %s has changed".formatted(owner.getSimpleName()), e);
        }
    }
}
