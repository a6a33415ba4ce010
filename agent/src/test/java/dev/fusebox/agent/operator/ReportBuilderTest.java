package dev.fusebox.agent.operator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.cut.Verdict;
import dev.fusebox.core.cut.VerdictKind;
import dev.fusebox.core.fuse.FuseState;
import dev.fusebox.core.hang.Progress;
import dev.fusebox.core.member.Contact;
import dev.fusebox.core.member.GroupView;
import dev.fusebox.core.member.Notice;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.RosterMember;
import dev.fusebox.proto.v1.Detection;
import dev.fusebox.proto.v1.LostContact;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The state sent on a new stream equals the report of the notice that led to it. */
class ReportBuilderTest {
    private static final GroupEpoch EPOCH = new GroupEpoch("g", 1);
    private static final RosterMember B = new RosterMember(new MemberId("b"), "b", "b:1", "n", "", 1);

    @Test
    void uncorroboratedVerdictIsReportedTheSameFromStateAndFromItsNotice() {
        GroupView.MemberView view = new GroupView.MemberView(
                B, GroupView.MemberState.FAILED, Optional.of(VerdictKind.UNREACHABLE), 9, 1, 3, true, List.of());
        Notice notice = new Notice.MemberFailed(
                EPOCH, new Verdict(B.id(), VerdictKind.UNREACHABLE, true, ""), 1, 3, 9, Optional.empty());

        assertThat(ReportBuilder.member(EPOCH, view, false)).isEqualTo(ReportBuilder.member(notice, id -> false));
    }

    @Test
    void ownVerdictIsReportedWithItsSymptom() {
        Verdict verdict = new Verdict(B.id(), VerdictKind.UNREACHABLE, false, "");
        Notice notice = new Notice.MemberFailed(EPOCH, verdict, 2, 3, 9, Optional.of(Contact.Link.REFUSED));

        assertThat(ReportBuilder.member(notice, id -> false).orElseThrow().getSymptom())
                .isEqualTo(LostContact.Symptom.REFUSED);
    }

    @Test
    void degradedLinkIsReportedTheSameFromStateAndFromItsNotice() {
        List<MemberId> blind = List.of(new MemberId("a"));
        GroupView.MemberView view =
                new GroupView.MemberView(B, GroupView.MemberState.HEALTHY, Optional.empty(), 0, 0, 0, false, blind);
        Notice notice = new Notice.LinkDegraded(EPOCH, B.id(), blind);

        assertThat(ReportBuilder.member(EPOCH, view, false)).isEqualTo(ReportBuilder.member(notice, id -> false));
    }

    @Test
    void groupReportIncludesTheRingSeed() {
        GroupView view = new GroupView(EPOCH, 1, FuseState.INTACT, Optional.empty(), List.of(), Progress.UNKNOWN, 5);

        assertThat(new ReportBuilder().group(view, 0).getRingSeed()).isEqualTo(5);
    }

    @Test
    void groupReportIncludesTheDetectionSettingsOfItsEpoch() {
        ReportBuilder reports = new ReportBuilder();
        Detection settings = Detection.newBuilder().setPhiThresholdMilli(12_345).build();
        reports.remember(EPOCH, settings);

        assertThat(reports.group(new GroupView(EPOCH, 1, FuseState.INTACT, Optional.empty(), List.of()), 0)
                        .getDetection())
                .isEqualTo(settings);
    }
}
