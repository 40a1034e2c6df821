package io.arkeeper.member.browse;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arkeeper.core.auth.DigestIds;
import io.arkeeper.core.data.ChildrenPage;
import io.arkeeper.core.data.DataAnswer.Owner;
import io.arkeeper.core.data.DataAnswer.Owners;
import io.arkeeper.core.data.ZnodeDetails;
import io.arkeeper.core.database.Zxid;
import io.arkeeper.member.server.StoredTree;
import io.arkeeper.member.server.StoredTree.Znode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;

/** One znode, and a page of its children. */
record ZnodeReads(StoredTree tree) {

    private static final int PAGE = 200;
    private static final int PAGE_BYTES = 1 << 20; // of names; the name that passes it is the last
    private static final int BATCH = 256;
    private static final int PIECE = 3 << 20; // bytes of data in one answer

    /** @param offset of the first byte of data */
    ZnodeDetails znode(String path, int offset) {
        Znode znode = ZnodePaths.existing(tree, path);
        List<ACL> acl = tree.acl(znode.path()).orElseThrow(() -> Refusal.noZnode(path));
        Stat stat = znode.stat();
        int from = Math.clamp(offset, 0, znode.data().length);
        byte[] piece = Arrays.copyOfRange(znode.data(), from, from + Math.min(PIECE, znode.data().length - from));
        return new ZnodeDetails(
                path,
                Base64.getEncoder().encodeToString(piece),
                znode.data().length,
                stat.getVersion(),
                Instant.ofEpochMilli(stat.getCtime()),
                Instant.ofEpochMilli(stat.getMtime()),
                Zxid.text(stat.getCzxid()),
                Zxid.text(stat.getMzxid()),
                stat.getNumChildren(),
                Optional.of(stat.getEphemeralOwner())
                        .filter(owner -> owner != 0)
                        .map("0x%x"::formatted),
                acl.stream().map(ZnodeReads::grant).toList());
    }

    /** A digest's hash stays in the member, because the password can be guessed from it. */
    private static ZnodeDetails.Grant grant(ACL acl) {
        String scheme = acl.getId().getScheme();
        String id = acl.getId().getId();
        return new ZnodeDetails.Grant(
                scheme, scheme.equals("digest") ? DigestIds.user(id) + ":x" : id, ZKUtil.getPermString(acl.getPerms()));
    }

    /** Of those that exist. */
    Owners owners(List<String> paths) {
        List<Owner> owners = new ArrayList<>();
        for (String path : paths) {
            tree.owner(ZnodePaths.checked(path)).ifPresent(owner -> owners.add(new Owner(path, owner)));
        }
        return new Owners(owners);
    }

    /** With a filter it reads all names, to count those that match. */
    ChildrenPage children(String path, String after, String filter) {
        if (after.contains("/")) {
            throw new Refusal(Refusal.Kind.BAD_INPUT, "'%s' is not the name of a child: it has a slash", after);
        }
        Znode parent = ZnodePaths.existing(tree, path);
        PlainText wanted = new PlainText(filter);
        byte[] start = after.getBytes(UTF_8);
        Page page = new Page();
        Pace pace = new Pace();
        boolean counts = !filter.isEmpty();
        long matching = 0;
        List<byte[]> batch = tree.children(parent.path(), counts ? new byte[0] : start, BATCH);
        while (!batch.isEmpty() && (counts || !page.hasMore)) {
            for (byte[] child : batch) {
                int name = ZnodePaths.nameStart(child);
                if (wanted.isIn(child, name)) {
                    matching++;
                    if (!page.hasMore
                            && Arrays.compareUnsigned(child, name, child.length, start, 0, start.length) > 0) {
                        tree.znode(child).ifPresent(page::add);
                    }
                }
                pace.step(child.length);
            }
            batch = tree.children(parent.path(), batch.getLast(), BATCH);
        }
        long total = counts ? matching : parent.stat().getNumChildren();
        return new ChildrenPage(path, total, page.children, page.hasMore ? Optional.of(page.last) : Optional.empty());
    }

    private static final class Page {

        private final List<ChildrenPage.Child> children = new ArrayList<>();
        private String last = "";
        private int bytes;
        private boolean hasMore;

        void add(Znode child) {
            hasMore = children.size() == PAGE || bytes > PAGE_BYTES;
            if (!hasMore) {
                int name = ZnodePaths.nameStart(child.path());
                last = new String(child.path(), name, child.path().length - name, UTF_8);
                bytes += child.path().length - name;
                children.add(new ChildrenPage.Child(
                        last,
                        child.stat().getNumChildren(),
                        child.data().length,
                        child.stat().getEphemeralOwner() != 0));
            }
        }
    }
}
