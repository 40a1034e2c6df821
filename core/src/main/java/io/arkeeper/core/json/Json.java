package io.arkeeper.core.json;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** How a component of a {@link JsonObject} differs from the rules there. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface Json {

    /** The field's name, if that is not the component's. */
    String name() default "";

    /** Whether its numbers are written as zxids, such as {@code "0x100000003"}. */
    boolean zxid() default false;

    /** Whether the fields of the component's record stand directly in this object. */
    boolean flat() default false;

    /** An optional component is read if this field has any value. A flat one needs that, because it has no field. */
    String ifHas() default "";

    /** Whether the field is left out if it is an empty list, false or 0. */
    boolean omitEmpty() default false;

    /** The text or the whole number that the component gets if the field is missing. */
    String[] orElse() default {};
}
