package io.arkeeper.core.report;

/** How far a member has come with taking over an old ensemble. */
public enum AdoptionPhase {
    /** Its volume is empty, and it has no order to follow. */
    WAITING,
    /** It follows the old leader whenever there is one. */
    FOLLOWING,
    /** It follows no more, and all that it received is on its volume. */
    HELD,
    /** It is a voter of the new ensemble, and never connects to the old one again. */
    SWITCHED
}
