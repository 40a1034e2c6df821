package io.arkeeper.bundle.oci;

import io.arkeeper.bundle.BundleFailure;
import io.arkeeper.core.json.Tree;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;

/**
 * An operating system and a processor, e.g. {@code linux/amd64} or {@code linux/arm/v7}.
 *
 * <p>Publishers write the same platform in several ways, {@code arm64} and {@code arm64/v8} among them. All of them are
 * equal here, as they are for containerd.
 *
 * @see <a href="https://github.com/containerd/platforms/blob/main/database.go">containerd's names</a>
 */
public record Platform(String os, String architecture, Optional<String> variant) {

    public static final Platform LINUX_AMD64 = new Platform("linux", "amd64", Optional.empty());
    public static final Platform LINUX_ARM64 = new Platform("linux", "arm64", Optional.empty());

    public Platform {
        String name = (architecture + variant.map(text -> "/" + text).orElse("")).toLowerCase(Locale.ROOT);
        String usual = switch (name) {
            case "x86_64", "x86-64", "x86_64/v1", "x86-64/v1", "amd64/v1" -> "amd64";
            case "aarch64", "aarch64/v8", "arm64/8", "arm64/v8", "arm64/v8.0" -> "arm64";
            case "arm", "arm/7", "armhf" -> "arm/v7";
            case "arm/6", "armel" -> "arm/v6";
            case "arm/5" -> "arm/v5";
            case "arm/8" -> "arm/v8";
            case "i386" -> "386";
            default -> name;
        };
        int slash = usual.indexOf('/');
        os = os.toLowerCase(Locale.ROOT);
        architecture = slash < 0 ? usual : usual.substring(0, slash);
        variant = slash < 0 || slash == usual.length() - 1 ? Optional.empty() : Optional.of(usual.substring(slash + 1));
    }

    /** Reads {@code OS/ARCHITECTURE[/VARIANT]}. */
    public static Platform parse(String text) {
        List<String> parts = List.of(text.split("/", -1));
        if (parts.size() < 2 || parts.size() > 3 || parts.contains("")) {
            throw BundleFailure.badInput("platform is '%s', expected OS/ARCHITECTURE; use linux/amd64".formatted(text));
        }
        return new Platform(
                parts.get(0), parts.get(1), parts.size() == 3 ? Optional.of(parts.get(2)) : Optional.empty());
    }

    /** The platform of this machine in OCI's notation. */
    public static Platform ofThisMachine() {
        return new Platform("linux", System.getProperty("os.arch"), Optional.empty());
    }

    static Platform from(Tree json) {
        return new Platform(json.requiredText("os"), json.requiredText("architecture"), json.text("variant"));
    }

    SortedMap<String, Object> toJson() {
        return JsonWriter.object()
                .put("os", os)
                .put("architecture", architecture)
                .put("variant", variant)
                .done();
    }

    @Override
    public String toString() {
        return os + "/" + architecture + variant.map(name -> "/" + name).orElse("");
    }
}
