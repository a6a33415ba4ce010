package dev.fusebox.agent.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.agent.application.EpochSteps;
import dev.fusebox.agent.http.HttpResponder;
import dev.fusebox.agent.http.StreamingBody;
import dev.fusebox.core.cut.VerdictKind;
import dev.fusebox.core.fuse.BurnCause;
import dev.fusebox.core.fuse.FuseState;
import dev.fusebox.core.fuse.Trigger;
import dev.fusebox.core.hang.Activity;
import dev.fusebox.core.hang.Diagnosis;
import dev.fusebox.core.hang.Hang;
import dev.fusebox.core.hang.LifeSign;
import dev.fusebox.core.hang.PauseHistory;
import dev.fusebox.core.hang.Progress;
import dev.fusebox.core.hang.RankActivity;
import dev.fusebox.core.hang.Vitals;
import dev.fusebox.core.member.Contact;
import dev.fusebox.core.member.GroupView;
import dev.fusebox.core.member.Notice;
import dev.fusebox.core.member.ObserverView;
import dev.fusebox.core.roster.DetectionSettings;
import dev.fusebox.core.roster.Fate;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.RosterMember;
import dev.fusebox.core.time.Nanos;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ViewRouteTest {
    private static final GroupEpoch EPOCH = new GroupEpoch("ml/g", 4);
    private static final String SECRET = "text of the application";
    private static final Diagnosis DIAGNOSIS = new Diagnosis(SECRET, List.of(SECRET), List.of(SECRET));

    private List<ObserverView> views = List.of(view(2, FuseState.INTACT, Progress.UNKNOWN, Optional.empty()));
    private long nowNanos;
    private int renderings;
    private final ViewRoute route = new ViewRoute(id(0), this::countedViews, new EpochSteps(), () -> nowNanos);

    @Test
    void calmGroupShowsPhiAndLinkOfEachSubject() {
        assertThat(get()).isEqualTo("""
                200 {'self':{'id':'u0','name':'m0','node':'n0'},'groups':[{'group':'ml/g','epoch':4,'fuse':'Intact',\
                'size':2,'detector':'PhiAccrual','threshold':8.0,'subjects':[{'id':'u1','name':'m1','node':'n1',\
                'state':'Healthy','phi':0.31,'link':'Direct','silentMilliseconds':42,'votes':0,'observers':5}],\
                'progress':'NoTraffic','role':'Unknown','waitsFor':[]}]}""");
    }

    @ParameterizedTest
    @CsvSource({"1, 9000, Waits, ['m1']", "0, 9000, Hangs, []", "1, 0, Works, []"})
    void hangGivesRolesAndNamesButNoneOfItsText(int hung, long idle, String role, String waitsFor) {
        Hang hang = new Hang(
                9_000, List.of(id(hung)), SECRET, DIAGNOSIS, List.of(new Hang.HungProcess(id(hung), 1, 2, SECRET)));
        Progress progress = new Progress(Progress.State.MEMBER_HANGS, OptionalLong.empty(), Optional.of(hang));
        Activity activity = new Activity(
                id(0),
                Activity.Signal.STEADY,
                0,
                idle,
                idle,
                Activity.Role.WAITS,
                false,
                OptionalLong.of(7),
                PauseHistory.NONE,
                DIAGNOSIS,
                0,
                false,
                RankActivity.NONE,
                new Vitals(0, 0, 0, LifeSign.UNKNOWN));
        views = List.of(view(2, FuseState.INTACT, progress, Optional.of(activity)));

        assertThat(get())
                .contains("'role':'%s','idleMilliseconds':%d,'step':7,'waitsFor':%s".formatted(role, idle, waitsFor))
                .doesNotContain(SECRET);
    }

    @ParameterizedTest
    @CsvSource({"REFUSED, Killed", "UNRESPONSIVE, Frozen", "SILENT, Silent", "DIRECT, Unreachable"})
    void burnSaysHowAndWhenButNotItsDetail(Contact.Link link, String how) {
        BurnCause cause = new BurnCause(
                BurnCause.Kind.VERDICT,
                Optional.of(VerdictKind.UNREACHABLE),
                List.of(id(1)),
                id(0),
                SECRET,
                false,
                Trigger.NONE);
        route.onNotice(
                new Notice.FuseBurnt(
                        EPOCH, cause, Nanos.ofMillis(250), Optional.of(new Contact(link, Nanos.ofMillis(700)))),
                0);
        views = List.of(view(2, FuseState.BURNT, Progress.UNKNOWN, Optional.empty()));
        nowNanos = Nanos.ofMillis(30);

        assertThat(get())
                .contains(
                        "'burn':{'how':'" + how
                                + "','members':['m1'],'agoMilliseconds':30,'lastHeardMilliseconds':700,'suspectedMilliseconds':250}")
                .doesNotContain(SECRET);
    }

    @Test
    void manyRequestsCostOneRenderingAndFewAnswersPerPeriod() {
        assertThat(IntStream.range(0, 1_000).mapToObj(request -> get()).filter(answer -> !answer.startsWith("429")))
                .hasSize(ViewRoute.ANSWERS_PER_PERIOD);
        assertThat(renderings).isEqualTo(1);

        nowNanos += ViewRoute.PERIOD_NANOS;
        assertThat(get()).startsWith("200");
        assertThat(renderings).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({"1, 64", "10, 256"})
    void subjectsAreCutPerGroupAndInAll(int groups, int subjects) {
        views = Collections.nCopies(groups, view(100, FuseState.INTACT, Progress.UNKNOWN, Optional.empty()));

        assertThat(get().split("'phi'", -1)).hasSize(subjects + 1);
        assertThat(get()).endsWith("'truncated':true}");
    }

    private List<ObserverView> countedViews() {
        renderings++;
        return views;
    }

    private static MemberId id(int number) {
        return new MemberId("u" + number);
    }

    private static ObserverView view(int size, FuseState fuse, Progress progress, Optional<Activity> activity) {
        List<RosterMember> members = IntStream.range(0, size)
                .mapToObj(i -> new RosterMember(id(i), "m" + i, "127.0.0.1:1", "n" + i, "", 1))
                .toList();
        List<ObserverView.Subject> subjects = members.stream()
                .skip(1)
                .map(member -> new GroupView.MemberView(
                        member, GroupView.MemberState.HEALTHY, Optional.empty(), 310, 0, 5, false, List.of()))
                .map(view -> new ObserverView.Subject(view, new Contact(Contact.Link.DIRECT, Nanos.ofMillis(42))))
                .toList();
        Roster roster = new Roster(EPOCH, 1, members, DetectionSettings.DEFAULTS, Fate.NOTIFY, false);
        return new ObserverView(roster, fuse, subjects, progress, activity);
    }

    private String get() {
        List<String> answers = new ArrayList<>();
        route.answer(new HttpResponder() {
            @Override
            public void answer(int status, String contentType, String body) {
                answers.add(status + " " + body.replace('"', '\''));
            }

            @Override
            public StreamingBody stream(String contentType, StreamingBody.Listener listener) {
                throw new AssertionError("the view is no stream");
            }

            @Override
            public void later(Runnable gone) {
                throw new AssertionError("the view is known at once");
            }
        });
        return answers.getFirst();
    }
}
