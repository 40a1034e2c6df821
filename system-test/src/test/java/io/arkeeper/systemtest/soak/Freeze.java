package io.arkeeper.systemtest.soak;

/** A time in which the process of the member at this address was stopped. */
record Freeze(String address, Period period) {}
