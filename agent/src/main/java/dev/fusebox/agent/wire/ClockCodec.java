package dev.fusebox.agent.wire;

import dev.fusebox.core.fuse.BurnCause;
import dev.fusebox.core.hang.ClockReading;
import dev.fusebox.core.hang.Hindrance;
import dev.fusebox.core.hang.LifeSign;
import dev.fusebox.core.hang.RankProcess;
import dev.fusebox.core.hang.Vitals;
import dev.fusebox.core.roster.HangSettings;
import dev.fusebox.core.roster.LearntLimit;
import dev.fusebox.proto.v1.ActivityReports;
import dev.fusebox.proto.v1.Cause;
import dev.fusebox.proto.v1.Detection;
import dev.fusebox.proto.v1.LifelessTrial;
import dev.fusebox.proto.v1.ProgressReport;
import java.util.Optional;
import java.util.OptionalInt;

/** The fields about the clock of progress and lifeless pauses. Decoding throws on anything out of range. */
final class ClockCodec {
    private static final int MAX_PAUSES = 1 << 30;

    private ClockCodec() {}

    static void encode(ClockReading clock, ProgressReport.Builder wire) {
        clock.work()
                .ifPresent(work -> wire.setSinceFirstProgressMilliseconds(work.sinceFirstMillis())
                        .setIdleMilliseconds(work.idleMillis()));
        wire.setRanksWatched(clock.ranksWatched())
                .setRanksRead(clock.ranksRead())
                .setHindrance(ProgressReport.Hindrance.valueOf(
                        clock.hindrance().kind().name()))
                .setHindranceText(PrintableText.of(clock.hindrance().text()))
                .setLifelessStartMilliseconds(clock.lifelessStartMillis())
                .setLifelessLimitSeconds(clock.limitSeconds())
                .setLearntLifelessSeconds(clock.learntSeconds())
                .setLifelessPauses(clock.lifelessPauses())
                .setLongestLifelessPauseMilliseconds(clock.longestLifelessMillis());
    }

    static ClockReading reading(ProgressReport wire) {
        ClockReading.Work work = new ClockReading.Work(
                FieldValidator.counter("working time", wire.getSinceFirstProgressMilliseconds()),
                FieldValidator.counter("idle time", wire.getIdleMilliseconds()));
        return new ClockReading(
                wire.hasSinceFirstProgressMilliseconds() ? Optional.of(work) : Optional.empty(),
                wire.getRanksWatched(),
                FieldValidator.counter("lifeless start", wire.getLifelessStartMilliseconds()),
                seconds(wire.getLifelessLimitSeconds()),
                seconds(wire.getLearntLifelessSeconds()),
                FieldValidator.inRange("lifeless pauses", wire.getLifelessPauses(), 0, MAX_PAUSES),
                FieldValidator.counter("lifeless pause", wire.getLongestLifelessPauseMilliseconds()),
                wire.getRanksRead(),
                wire.getHindrance() == ProgressReport.Hindrance.UNRECOGNIZED
                        ? Hindrance.NONE
                        : new Hindrance(
                                Hindrance.Kind.valueOf(wire.getHindrance().name()),
                                FieldValidator.text("hindrance", wire.getHindranceText(), Hindrance.MAX_TEXT)));
    }

    static Vitals vitals(ActivityReports.Report wire) {
        return new Vitals(
                FieldValidator.counter("lifeless time", wire.getLifelessMilliseconds()),
                FieldValidator.counter("raised timeout", wire.getRaisedTimeoutMilliseconds()),
                FieldValidator.counter("working time", wire.getWorkingMilliseconds()),
                wire.getLifeSign() == ActivityReports.LifeSign.UNRECOGNIZED
                        ? LifeSign.UNKNOWN
                        : LifeSign.valueOf(wire.getLifeSign().name()));
    }

    static Optional<BurnCause.Lifeless> lifeless(Cause wire) {
        return wire.getLifelessPlace().isEmpty()
                ? Optional.empty()
                : Optional.of(new BurnCause.Lifeless(
                        place(wire.getLifelessPlace()),
                        seconds(wire.getLifelessLimitSeconds()),
                        seconds(wire.getLearntLifelessSeconds())));
    }

    static Detection encode(LearntLimit learnt) {
        Detection.Builder wire = Detection.newBuilder()
                .setHangLearntLifelessSeconds(learnt.seconds())
                .addAllHangLifelessPlaces(learnt.places());
        learnt.trialSeconds()
                .ifPresent(seconds ->
                        wire.setHangLifelessTrial(LifelessTrial.newBuilder().setLimitSeconds(seconds)));
        return wire.build();
    }

    static LearntLimit learnt(Detection wire) {
        return new LearntLimit(
                seconds(wire.getHangLearntLifelessSeconds()),
                wire.getHangLifelessPlacesList().stream()
                        .filter(place -> !place.isEmpty())
                        .map(ClockCodec::place)
                        .toList(),
                wire.hasHangLifelessTrial()
                        ? OptionalInt.of(seconds(wire.getHangLifelessTrial().getLimitSeconds()))
                        : OptionalInt.empty());
    }

    private static int seconds(int value) {
        return FieldValidator.inRange("lifeless limit", value, 0, HangSettings.MAX_SECONDS);
    }

    private static String place(String value) {
        return FieldValidator.text("lifeless place", value, RankProcess.MAX_LOCATION);
    }
}
