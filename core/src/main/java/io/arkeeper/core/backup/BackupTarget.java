package io.arkeeper.core.backup;

import io.arkeeper.core.InvalidSetting;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Where a backup is. Names are taken as they are written, without percent-decoding, like the AWS CLI takes them. */
public sealed interface BackupTarget {

    /** @param path absolute */
    record Folder(String path) implements BackupTarget {
        @Override
        public String toString() {
            return "file://" + path;
        }
    }

    /** @param prefix empty, or ends with a slash */
    record Bucket(String name, String prefix) implements BackupTarget {
        /** The entries that the Secret must have. */
        public static final List<String> CREDENTIALS = List.of("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY");

        @Override
        public String toString() {
            return "s3://" + name + "/" + prefix;
        }
    }

    /** The target of which this is the folder {@code v1}, if its name ends so. */
    default Optional<BackupTarget> aboveFormatFolder() {
        return switch (this) {
            case Folder(String path)
            when path.matches(".+/v1") -> Optional.of(new Folder(path.replaceFirst("/v1$", "")));
            case Bucket(String name, String prefix)
            when prefix.matches("(.*/)?v1/") -> Optional.of(new Bucket(name, prefix.replaceFirst("v1/$", "")));
            default -> Optional.empty();
        };
    }

    /** @param setting the name under which the user gave the text */
    static BackupTarget parse(String setting, String text) {
        Matcher url = Pattern.compile("(?:(?i:file)://|(?i:s3)://([a-z0-9][a-z0-9.-]{1,61}[a-z0-9]))(/\\P{Cntrl}*)?")
                .matcher(text.strip());
        if (url.matches()) {
            List<String> steps = Stream.ofNullable(url.group(2))
                    .flatMap(path -> Stream.of(path.split("/")))
                    .filter(step -> !step.isEmpty())
                    .toList();
            boolean plain = !steps.contains(".") && !steps.contains("..");
            if (plain && url.group(1) != null) {
                return new Bucket(url.group(1), steps.isEmpty() ? "" : String.join("/", steps) + "/");
            }
            if (plain && !steps.isEmpty()) {
                return new Folder("/" + String.join("/", steps));
            }
        }
        throw new InvalidSetting(
                setting,
                "'" + text + "'",
                "file:///FOLDER or s3://BUCKET/PREFIX",
                "write a folder with three slashes and without '..', and a bucket in lower case");
    }
}
