package io.arkeeper.bundle.image;

import io.arkeeper.bundle.BundleFailure;
import io.arkeeper.bundle.deb.AptSource;
import io.arkeeper.bundle.deb.DebDirectory;
import io.arkeeper.bundle.deb.DebianRelease;
import io.arkeeper.bundle.deb.Keyring;
import io.arkeeper.bundle.deb.PackageRecord;
import io.arkeeper.bundle.deb.VerifiedDeb;
import io.arkeeper.core.io.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Gets Debian packages from the cache or the network, and verifies them either way.
 *
 * <p>Cached indexes are used until a refresh is requested: otherwise the same command could build another image the
 * next day. Indexes without the security suite are fetched again, so that one failed download does not affect all
 * later builds.
 */
final class Downloads {

    private final ImageRequest request;
    private final Processor processor;
    private final Consumer<String> warnings;
    private boolean indexesChosen;
    private Optional<DebianRelease> securityIndex = Optional.empty();

    Downloads(ImageRequest request, Processor processor, Consumer<String> warnings) {
        this.request = request;
        this.processor = processor;
        this.warnings = warnings;
    }

    /** Takes packages from the indexes that the build of the image has chosen, and has warned about. */
    static Downloads afterImage(ImageRequest request, Processor processor) {
        Downloads downloads = new Downloads(request, processor, _ -> {});
        downloads.indexesChosen = true;
        return downloads;
    }

    /** The index of security updates among those that {@link #debs} has chosen from. */
    Optional<DebianRelease> securityIndex() {
        return securityIndex;
    }

    List<VerifiedDeb> debs(List<String> names) throws IOException {
        Path directory = request.debs().orElseGet(() -> request.cache().resolve("debian/" + processor.debianName()));
        DebDirectory debs = new DebDirectory(directory, Keyring.read(request.debianKeyring()));
        AptSource apt = new AptSource(
                directory,
                request.debianKeyring(),
                DebianBase.SUITE,
                processor.debianName(),
                request.debianMirror(),
                Map.of());
        boolean online = request.debs().isEmpty();
        if (online && (!hasIndexes(directory) || (!indexesChosen && request.refresh()))) {
            apt.update();
        } else if (online && !indexesChosen && securityIndexOf(debs).isEmpty()) {
            try {
                apt.update();
            } catch (BundleFailure e) {
                warnings.accept("the build uses the indexes in its cache, because " + e.getMessage());
            }
        }
        List<PackageRecord> records = debs.newest(names, processor.debianName());
        securityIndex = securityIndexOf(debs);
        if (!indexesChosen && securityIndex.isEmpty()) {
            warnings.accept(("the image lacks Debian's security updates, because %s has no index of %s-security;"
                            + " build with --refresh --debian-mirror URL, for a mirror that also has URL-security")
                    .formatted(directory, DebianBase.SUITE));
        }
        indexesChosen = true;
        if (online) {
            List<PackageRecord> missing = new ArrayList<>();
            for (PackageRecord record : records) {
                if (!debs.has(record)) {
                    missing.add(record);
                }
            }
            if (!missing.isEmpty()) {
                apt.download(missing);
            }
        }
        List<VerifiedDeb> verified = new ArrayList<>();
        for (PackageRecord record : records) {
            verified.add(debs.require(record));
        }
        return verified;
    }

    private Optional<DebianRelease> securityIndexOf(DebDirectory debs) throws IOException {
        return debs.securityIndex(DebianBase.SUITE, processor.debianName());
    }

    private static boolean hasIndexes(Path directory) throws IOException {
        return Files.isDirectory(directory)
                && Directories.list(directory).stream()
                        .anyMatch(file -> file.toString().endsWith("InRelease"));
    }
}
