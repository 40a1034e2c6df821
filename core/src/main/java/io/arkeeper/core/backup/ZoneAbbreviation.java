package io.arkeeper.core.backup;

import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.TimeZone;
import java.util.stream.Stream;

/** A name such as CET. Some stand for several zones: CST is the time of China, and of Chicago in winter. */
record ZoneAbbreviation(String name) {

    /** The offsets that it can mean at a time. If the user's own zone has this name then, no other zone counts. */
    List<ZoneOffset> offsets(LocalDateTime time, ZoneId own) {
        List<ZoneOffset> here = offsetsIn(own, time).toList();
        return !here.isEmpty()
                ? here
                : ZoneId.getAvailableZoneIds().stream()
                        .flatMap(id -> offsetsIn(ZoneId.of(id), time))
                        .distinct()
                        .sorted()
                        .toList();
    }

    private Stream<ZoneOffset> offsetsIn(ZoneId zone, LocalDateTime time) {
        return zone.getRules().getValidOffsets(time).stream()
                .filter(offset -> name.equalsIgnoreCase(TimeZone.getTimeZone(zone)
                        .getDisplayName(
                                zone.getRules().isDaylightSavings(time.toInstant(offset)), TimeZone.SHORT, Locale.US)));
    }
}
