package io.arkeeper.member.http;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.core.json.JsonObject;
import io.arkeeper.core.report.ActivityApi;
import io.arkeeper.member.activity.Activity;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The counts of requests. They name paths, users and addresses, so they are on {@code controlPort} only.
 *
 * <table>
 *   <caption>Paths</caption>
 *   <tr><td>GET /activity?last=MILLIS</td><td>JSON: clients, paths and sessions until now</td></tr>
 *   <tr><td>GET /activity?from=MILLIS&amp;to=MILLIS</td><td>the same between two times since 1970</td></tr>
 *   <tr><td>GET /activity/series</td><td>JSON: the totals of each bucket</td></tr>
 * </table>
 */
record ActivityRoutes(Supplier<Optional<Activity>> activity) {
    private static final Pattern PERIOD = Pattern.compile("last=(\\d{1,10})|from=(\\d{1,15})&to=(\\d{1,15})");

    void addTo(Routes control) {
        control.onQuery("GET", ActivityApi.PATH, (query, _) -> period(query))
                .on("GET", ActivityApi.SERIES_PATH, _ -> answer(Activity::series));
    }

    private HttpAnswer period(String query) throws IOException {
        Matcher period = PERIOD.matcher(query);
        if (!period.matches()) {
            return HttpAnswer.text(400, "the query names no period; expected last=MILLIS or from=MILLIS&to=MILLIS");
        }
        return answer(counts -> period.group(1) != null
                ? counts.last(Duration.ofMillis(Long.parseLong(period.group(1))))
                : counts.between(time(period.group(2)), time(period.group(3))));
    }

    private static Instant time(String millis) {
        return Instant.ofEpochMilli(Long.parseLong(millis));
    }

    private HttpAnswer answer(Function<Activity, JsonObject> question) throws IOException {
        Optional<Activity> counts = activity.get();
        return counts.isPresent()
                ? HttpAnswer.json(JSON.std.asString(question.apply(counts.get()).toMap()))
                : HttpAnswer.text(503, "its server has not started");
    }
}
