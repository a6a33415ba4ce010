package dev.fusebox.lab.cut;

import dev.fusebox.core.message.Evidence;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.time.Nanos;
import dev.fusebox.lab.text.InputLines;
import java.io.Reader;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Parses the input of {@code lab cut} line by line. Times must not decrease. A vote must name a subject and an observer
 * that earlier lines declared. Skips blank lines and lines that begin with {@code #}.
 */
final class CutReader {
    private static final String EXPECTED =
            "'observers SUBJECT O1,O2,...', 'vote|vouch|withdraw O SUBJECT' or 'time MILLIS'";

    private final InputLines lines;
    private final GlobalObserver global;
    private final Set<MemberId> subjects = new TreeSet<>();
    private final Set<MemberId> known = new TreeSet<>();
    private long lastMillis;

    /**
     * Creates a reader.
     *
     * @param name the file name, for error messages
     */
    CutReader(Reader in, String name, GlobalObserver global) {
        this.global = global;
        this.lines = new InputLines(in, name);
    }

    /** Passes the next line to the global observer. Returns false at the end of the input. */
    boolean next() {
        Optional<String> line = lines.next();
        line.ifPresent(this::parse);
        return line.isPresent();
    }

    private void parse(String text) {
        String[] words = text.split("\\s+", -1);
        switch (words[0] + "/" + (words.length - 1)) {
            case "observers/2" -> observers(words[1], words[2]);
            case "vote/2" -> global.state(observer(words[1]), subject(words[2]), new Evidence.Vote(0, 1));
            case "vouch/2" -> global.state(observer(words[1]), subject(words[2]), new Evidence.Vouch());
            case "withdraw/2" -> global.state(observer(words[1]), subject(words[2]), new Evidence.Withdrawal());
            case "time/1" -> time(words[1]);
            default -> throw lines.error("expected " + EXPECTED + ", not " + InputLines.quoted(text));
        }
    }

    private void observers(String subjectName, String names) {
        MemberId subject = member(subjectName);
        Set<MemberId> observers = new LinkedHashSet<>();
        for (String observerName : names.split(",", -1)) {
            MemberId observer = member(observerName);
            if (observer.equals(subject)) {
                throw lines.error("expected observers of " + subject + " other than itself");
            }
            if (!observers.add(observer)) {
                throw lines.error("expected each observer of " + subject + " once, not " + observer + " twice");
            }
        }
        subjects.add(subject);
        known.add(subject);
        known.addAll(observers);
        global.setObservers(subject, observers);
    }

    private MemberId subject(String word) {
        MemberId subject = member(word);
        if (!subjects.contains(subject)) {
            throw lines.error("expected a subject of an 'observers' line above, not " + subject);
        }
        return subject;
    }

    private MemberId observer(String word) {
        MemberId observer = member(word);
        if (!known.contains(observer)) {
            throw lines.error("expected an observer named in an 'observers' line above, not " + observer);
        }
        return observer;
    }

    private MemberId member(String word) {
        if (word.isEmpty() || word.length() > MemberId.MAX_LENGTH || word.contains(",")) {
            throw lines.error("expected a member's name of 1 to " + MemberId.MAX_LENGTH
                    + " characters without a comma, not " + InputLines.quoted(word));
        }
        return new MemberId(word);
    }

    private void time(String word) {
        if (!word.matches("\\d{1,13}") || Long.parseLong(word) > InputLines.MAX_MILLIS) {
            throw lines.error("expected a time in whole milliseconds, 0 to " + InputLines.MAX_MILLIS + ", not "
                    + InputLines.quoted(word));
        }
        long millis = Long.parseLong(word);
        if (millis < lastMillis) {
            throw lines.timeWentBackwards(Long.toString(lastMillis), Long.toString(millis));
        }
        lastMillis = millis;
        global.advance(Nanos.ofMillis(millis));
    }
}
