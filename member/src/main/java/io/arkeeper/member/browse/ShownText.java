package io.arkeeper.member.browse;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.charset.Charset;
import java.util.List;
import java.util.Optional;

/** Finds a text in names and data as they are stored, and as the console shows them: see {@link ShownForms}. */
final class ShownText {

    private final PlainText text;
    private final PlainText inJson;
    private final List<Charset> encodings;
    private final boolean hasJsonSigns;

    ShownText(String wanted) {
        text = new PlainText(wanted);
        inJson = new PlainText(new String(ShownForms.compactJson(wanted.getBytes(UTF_8)), UTF_8));
        // ASCII has the same bytes in all of them, so a match would not tell in which one to quote the data.
        boolean isAscii = wanted.chars().allMatch(letter -> letter < 0x80);
        encodings = ShownForms.ENCODINGS.stream()
                .filter(encoding -> !isAscii && encoding.newEncoder().canEncode(wanted))
                .toList();
        hasJsonSigns = wanted.chars().anyMatch(ShownForms::isJsonSign);
    }

    boolean isInName(byte[] path, int from) {
        return text.isIn(path, from) || (has(path, '%') && text.isIn(ShownForms.urlDecoded(path, from), 0));
    }

    /** The first match with the text around it, in the encoding in which the data have the wanted text. */
    Optional<String> inData(byte[] stored, Pace pace) {
        byte[] data = ShownForms.unpacked(stored);
        pace.step(data.length);
        Optional<String> found = inText(data);
        for (Charset encoding : encodings) {
            found = found.or(() -> ShownForms.decoded(data, encoding).flatMap(this::inText));
        }
        return found;
    }

    private Optional<String> inText(byte[] data) {
        Optional<String> found = text.excerpt(data);
        return found.isEmpty() && ShownForms.beginsAsJson(data) && (hasJsonSigns || has(data, '\\'))
                ? inJson.excerpt(ShownForms.compactJson(data))
                : found;
    }

    private static boolean has(byte[] bytes, char sign) {
        for (byte each : bytes) {
            if (each == sign) {
                return true;
            }
        }
        return false;
    }
}
