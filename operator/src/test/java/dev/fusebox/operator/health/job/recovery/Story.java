package dev.fusebox.operator.health.job.recovery;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * A test of the recovery table in plain text. {@code src/test/resources/recovery/README.md} explains the format.
 *
 * @param firstLine the number of the line after its title
 */
record Story(String file, String title, int firstLine, List<String> lines) {
    static final Path FOLDER = Path.of("src/test/resources/recovery");

    private static final String TITLE = "story: ";
    private static final Pattern EXPECTATION = Pattern.compile("=> (?:([a-z ]+): )?(.*)");
    private static final Pattern REPETITION = Pattern.compile("(\\d+) times: (.*)");

    static List<Story> read(Path file) throws IOException {
        List<Story> stories = new ArrayList<>();
        int number = 0;
        for (String line : Files.readAllLines(file)) {
            number++;
            if (line.startsWith(TITLE)) {
                stories.add(new Story(
                        file.getFileName().toString(), line.substring(TITLE.length()), number + 1, new ArrayList<>()));
            } else if (!stories.isEmpty()) {
                stories.getLast().lines.add(line.strip());
            }
        }
        return stories;
    }

    /** Plays the story, and returns its first expectation that fails. Both sides of each pass through {@code compared}. */
    Optional<String> firstMismatch(RecoveryTable table, UnaryOperator<String> compared) {
        StoryJob job = new StoryJob(table);
        Sentences sentences = new Sentences(job);
        for (int index = 0; index < lines.size(); index++) {
            String line = lines.get(index);
            Matcher expectation = EXPECTATION.matcher(line);
            Matcher repetition = REPETITION.matcher(line);
            if (expectation.matches()) {
                String answer = new Answers(job).about(Objects.requireNonNullElse(expectation.group(1), ""));
                if (!compared.apply(answer).equals(compared.apply(expectation.group(2)))) {
                    return Optional.of(file + ":" + (firstLine + index) + ": " + line + ", but got: " + answer);
                }
            } else if (repetition.matches()) {
                IntStream.range(0, Integer.parseInt(repetition.group(1)))
                        .forEach(round -> sentences.play(repetition.group(2)));
            } else if (!line.isEmpty() && !line.startsWith("#")) {
                sentences.play(line);
            }
        }
        return Optional.empty();
    }

    @Override
    public String toString() {
        return file + ": " + title;
    }
}
