package io.arkeeper.systemtest.harness;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.StringEntry;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class LogSentenceTest {

    @ParameterizedTest
    @EnumSource
    void eachOfItsClassesHasTheSentence(LogSentence sentence) throws IOException {
        assertThat(sentence.classes()).isNotEmpty();
        for (String name : sentence.classes()) {
            assertThat(textsOf(name))
                    .as("the texts of %s, one of which should have '%s'", name, sentence.text())
                    .anyMatch(text -> text.contains(sentence.text()));
        }
    }

    private static List<String> textsOf(String name) throws IOException {
        try (InputStream file = LogSentenceTest.class.getResourceAsStream("/" + name.replace('.', '/') + ".class")) {
            assertThat(file).as("the class %s", name).isNotNull();
            List<String> texts = new ArrayList<>();
            for (PoolEntry entry : ClassFile.of().parse(file.readAllBytes()).constantPool()) {
                if (entry instanceof StringEntry text) {
                    texts.add(text.stringValue());
                }
            }
            return texts;
        }
    }
}
