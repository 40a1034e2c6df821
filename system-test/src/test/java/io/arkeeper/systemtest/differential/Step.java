package io.arkeeper.systemtest.differential;

/**
 * What happens to both ensembles.
 *
 * @param ordered false if ZooKeeper leaves the order of the events of different paths open, as when a session ends
 */
record Step(String text, boolean ordered, Action action) {

    interface Action {
        /** Returns the answer, which {@link Normalizer} can describe. */
        Object on(Side side) throws Exception;
    }
}
