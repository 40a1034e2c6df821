package io.arkeeper.bundle.advisory;

import io.arkeeper.bundle.BundleFailure;
import io.arkeeper.bundle.sbom.Component;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipInputStream;

/** Local advisory files: a directory tree with JSON and ZIP files, or one ZIP, as osv.dev offers for each ecosystem. */
public final class AdvisoryFiles {

    private static final int LARGEST = 16 << 20; // bytes; enough for ten thousand versions

    private AdvisoryFiles() {}

    /** Checks these components against all advisories. */
    public static BundleScan.Report scan(List<Component> components, Path advisories) throws IOException {
        BundleScan scan = new BundleScan(components);
        if (Files.isDirectory(advisories)) {
            try (Stream<Path> files = Files.walk(advisories)) {
                for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                    file(scan, file);
                }
            }
        } else if (Files.isRegularFile(advisories)) {
            file(scan, advisories);
        } else {
            throw BundleFailure.badInput("%s does not exist; give a directory or a ZIP of advisories in the OSV format"
                    .formatted(advisories));
        }
        BundleScan.Report report = scan.report();
        if (report.advisories() == 0) {
            throw BundleFailure.badInput(
                    "%s has no advisory, expected JSON files in the OSV format or a ZIP of them; download them"
                                    .formatted(advisories)
                            + " on a machine with internet access and copy them here");
        }
        return report;
    }

    private static void file(BundleScan scan, Path file) throws IOException {
        String name = file.getFileName().toString();
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
            if (name.endsWith(".json")) {
                scan.consider(read(file.toString(), in));
            } else if (name.endsWith(".zip")) {
                zip(scan, file, in);
            }
        }
    }

    private static void zip(BundleScan scan, Path file, InputStream in) throws IOException {
        try (ZipInputStream zip = new ZipInputStream(in)) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                if (entry.getName().endsWith(".json")) {
                    scan.consider(read(file + ": " + entry.getName(), zip));
                }
            }
        } catch (ZipException e) {
            throw BundleFailure.badInput(
                    "%s cannot be read as a ZIP (%s); copy it again".formatted(file, e.getMessage()));
        }
    }

    private static Advisory read(String place, InputStream in) throws IOException {
        byte[] bytes = in.readNBytes(LARGEST + 1);
        if (bytes.length > LARGEST) {
            throw BundleFailure.badInput(
                    "%s has more than %d MiB, expected one advisory; remove it".formatted(place, LARGEST >> 20));
        }
        return Advisory.read(place, bytes);
    }
}
