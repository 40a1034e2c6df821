package io.arkeeper.member.http;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.core.InvalidSetting;
import io.arkeeper.core.Verdict;
import io.arkeeper.core.adopt.FollowOrder;
import io.arkeeper.core.json.Tree;
import io.arkeeper.core.json.UnusableContent;
import io.arkeeper.core.report.AdoptionReport;
import io.arkeeper.core.report.SwitchOrder;
import io.arkeeper.member.adopt.MemberAdoption;
import io.arkeeper.member.running.MemberParts;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/** The orders of {@code arkeeper adopt}: 200 once carried out, 409 where not now, 400 where never. */
final class AdoptionRoutes {
    private AdoptionRoutes() {}

    private interface Order {
        Verdict give(MemberAdoption adoption, Tree body) throws IOException;
    }

    static void addTo(Routes control, MemberParts member) {
        control.on("POST", FollowOrder.PATH, handler(member, (to, body) -> to.follow(body.as(FollowOrder.class))))
                .longestBody(FollowOrder.PATH, FollowOrder.LONGEST)
                .on("POST", AdoptionReport.HOLD_PATH, handler(member, (to, _) -> to.hold()))
                .on("POST", SwitchOrder.PATH, handler(member, (to, body) -> to.switchOver(body.as(SwitchOrder.class))));
    }

    private static Routes.Handler handler(MemberParts member, Order order) {
        return body -> {
            Optional<MemberAdoption> adoption = member.adoption().current();
            if (adoption.isEmpty() || member.status().content().isEmpty()) {
                return HttpAnswer.text(409, "it takes no part in an adoption, or has not checked its volume yet");
            }
            try {
                Verdict verdict = order.give(adoption.get(), fields(body));
                return HttpAnswer.text(verdict.yes() ? 200 : 409, verdict.reason());
            } catch (InvalidSetting | UnusableContent e) {
                return HttpAnswer.text(400, e.getMessage());
            }
        };
    }

    private static Tree fields(String body) {
        try {
            return Tree.strict(body.startsWith("{") ? JSON.std.mapFrom(body) : Map.of());
        } catch (IOException e) {
            throw new InvalidSetting("the order is not JSON; run 'arkeeper adopt'");
        }
    }
}
