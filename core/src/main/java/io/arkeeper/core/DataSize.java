package io.arkeeper.core;

import java.util.Locale;

/** An amount of memory or disk in bytes. */
public record DataSize(long bytes) {

    /** In the largest binary unit of which it is at least one: {@code 50.0 GiB}. */
    @Override
    public String toString() {
        String[] units = {"B", "KiB", "MiB", "GiB", "TiB"};
        double amount = bytes;
        int unit = 0;
        while (Math.round(amount * 10) >= 10 * 1024 && unit < units.length - 1) {
            amount /= 1024;
            unit++;
        }
        return unit == 0 ? bytes + " B" : String.format(Locale.ROOT, "%.1f %s", amount, units[unit]);
    }

    /** Always in MiB, so that the sizes of one list or sentence can be compared: {@code 2048.0 MiB}. */
    public static String mebibytes(long bytes) {
        return String.format(Locale.ROOT, "%.1f MiB", bytes / (double) (1 << 20));
    }
}
