package io.arkeeper.cli.kube.objects;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A number of pods in a budget, as Kubernetes accepts it: {@code 2}, or {@code 50%} of them. */
public final class IntOrPercent {

    private static final Pattern TEXT = Pattern.compile("([0-9]{1,9})(%?)");

    private IntOrPercent() {}

    /**
     * The number of pods; 0 for an invalid text, which the API server does not accept.
     *
     * @param pods how many there are; parts of a pod count as one, as in Kubernetes' disruption controller
     */
    public static int of(String text, int pods) {
        Matcher matcher = TEXT.matcher(text);
        if (!matcher.matches()) {
            return 0;
        }
        int number = Integer.parseInt(matcher.group(1));
        return matcher.group(2).isEmpty() ? number : Math.toIntExact(Math.ceilDiv((long) number * pods, 100L));
    }
}
