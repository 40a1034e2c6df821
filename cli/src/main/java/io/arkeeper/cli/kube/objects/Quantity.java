package io.arkeeper.cli.kube.objects;

import io.arkeeper.core.DataSize;
import java.math.BigDecimal;
import java.math.RoundingMode;

/** An amount as Kubernetes writes it: {@code 100m}, {@code 0.5}, {@code 2.5Gi}, {@code 1e3}. */
public record Quantity(BigDecimal amount) implements Comparable<Quantity> {

    public static final Quantity ZERO = new Quantity(BigDecimal.ZERO);

    /** Zero for an invalid text: the API server checks its quantities itself. */
    public static Quantity of(String text) {
        try {
            return new Quantity(
                    io.fabric8.kubernetes.api.model.Quantity.parse(text.strip()).getNumericalAmount());
        } catch (IllegalArgumentException | ArithmeticException e) {
            return ZERO;
        }
    }

    public Quantity plus(Quantity other) {
        return new Quantity(amount.add(other.amount));
    }

    public Quantity minus(Quantity other) {
        return new Quantity(amount.subtract(other.amount));
    }

    public Quantity times(int factor) {
        return new Quantity(amount.multiply(BigDecimal.valueOf(factor)));
    }

    public boolean isLessThan(Quantity other) {
        return compareTo(other) < 0;
    }

    @Override
    public int compareTo(Quantity other) {
        return amount.compareTo(other.amount);
    }

    /** As memory or disk: {@code 700.0 MiB}. */
    public String asBytes() {
        return new DataSize(amount.max(BigDecimal.ZERO).longValue()).toString();
    }

    /** As cores: {@code 0.1}. */
    public String asCores() {
        return amount.setScale(3, RoundingMode.HALF_UP).stripTrailingZeros().toPlainString();
    }
}
