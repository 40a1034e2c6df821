package io.arkeeper.member.kubernetes;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.core.MemberIdentity;
import io.arkeeper.core.json.Tree;
import io.arkeeper.member.kubernetes.ApiServer.Reply;
import io.arkeeper.member.kubernetes.ApiServer.Silence;
import io.arkeeper.member.record.RecordStore;
import java.io.IOException;
import java.util.Map;

/** The ensemble's record in the ConfigMap that the chart renders empty. */
public record RecordConfigMap(ApiServer api, MemberIdentity self) implements RecordStore {

    private static final String KEY = "record";

    @Override
    public Stored read() throws IOException {
        try {
            Tree object = Tree.of(name(), JSON.std.mapFrom(body(api.get(path()), "get")));
            return new Stored(
                    object.tree("data").text(KEY).orElse(""),
                    object.tree("metadata").requiredText("resourceVersion"));
        } catch (Silence e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Kubernetes refuses a patch whose {@code resourceVersion} is not the object's. */
    @Override
    public void replace(Stored before, String text) throws IOException {
        String patch = JSON.std.asString(
                Map.of("metadata", Map.of("resourceVersion", before.version()), "data", Map.of(KEY, text)));
        try {
            body(api.patch(path(), patch), "patch");
        } catch (Silence e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private String body(Reply reply, String verb) throws IOException {
        return switch (reply.status()) {
            case 200 -> reply.body();
            case 401, 403 ->
                throw new IOException("the service account may not %s ConfigMap %s; the chart's rbac.create allows it"
                        .formatted(verb, name()));
            case 404 -> throw new IOException("ConfigMap %s is missing; an upgrade creates it".formatted(name()));
            default ->
                throw new IOException("Kubernetes answers %d about ConfigMap %s".formatted(reply.status(), name()));
        };
    }

    private String name() {
        return self.ensemble() + "-record";
    }

    private String path() {
        return "/api/v1/namespaces/%s/configmaps/%s".formatted(self.namespace(), name());
    }
}
