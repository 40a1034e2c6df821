package io.arkeeper.member.http;

import io.arkeeper.core.MemberIdentity;
import io.arkeeper.member.peers.MemberAddress;
import io.arkeeper.member.peers.PeerLocator;
import java.io.IOException;
import java.util.Optional;

/** Tells which member this is and where, also once TLS is required: DNS tells every pod the same. */
record AddressRoute(MemberIdentity self, PeerLocator locator) implements Routes.QueryHandler {

    @Override
    public HttpAnswer answer(String query, String body) throws IOException {
        Optional<MemberAddress> caller = MemberAddress.ofQuery(query);
        if (caller.isEmpty() && !query.isEmpty()) {
            return HttpAnswer.text(400, "the query is not understood, expected none or one like id=1&address=10.0.0.1");
        }
        caller.ifPresent(locator::calledBy);
        Optional<MemberAddress> own = locator.own();
        return own.isPresent()
                ? HttpAnswer.json(own.get().json(self))
                : HttpAnswer.text(503, "its own name does not resolve");
    }
}
