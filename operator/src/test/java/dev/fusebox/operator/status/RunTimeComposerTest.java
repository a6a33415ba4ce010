package dev.fusebox.operator.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.api.v1alpha1.FailureGroupStatus;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class RunTimeComposerTest {
    private FailureGroupStatus stored = new FailureGroupStatus();

    @Test
    void runTimeCountsInterruptionsButNotTheTimeBetweenRuns() {
        assertThat(at(0, "{'epoch':1,'fuse':'Forming'}")).isEqualTo("null");
        String first = at(5, "{'epoch':1,'fuse':'Intact'}");
        assertThat(first).isEqualTo("{'since':'1970-01-01T00:00:05Z','seconds':0}");
        assertThat(at(10, "{'epoch':1,'fuse':'Intact','step':7}")).isEqualTo(first);
        assertThat(at(20, "{'epoch':1,'timeLost':{'ongoing':{}}}")).isEqualTo(first);
        assertThat(at(30, "{'epoch':1,'timeLost':{'seconds':10}}")).isEqualTo("{'seconds':25}");
        assertThat(at(50, "{'epoch':2,'fuse':'Intact','timeLost':{'seconds':10}}"))
                .isEqualTo("{'since':'1970-01-01T00:00:50Z','seconds':25}");
    }

    @Test
    void groupOfAnEarlierReleaseBeginsWithItsNextWriteAndSetsItsLossesAside() {
        String calm = "{'epoch':4,'fuse':'Intact','step':1,'timeLost':{'seconds':90}}";
        stored = parse(calm);

        assertThat(at(0, calm)).isEqualTo("null");
        assertThat(at(30, calm.replace("'step':1", "'step':2")))
                .isEqualTo("{'since':'1970-01-01T00:00:30Z','seconds':0,'earlierLostSeconds':90}");
    }

    @Test
    void runWithAnUnreadableStartAddsNothing() {
        stored = parse("{'runTime':{'since':'yesterday','seconds':3}}");

        assertThat(at(30, "{}")).isEqualTo("{'seconds':3}");
    }

    private String at(long seconds, String status) {
        FailureGroupStatus next = parse(status);
        next.runTime = RunTimeComposer.runTime(next, stored, Instant.ofEpochSecond(seconds))
                .orElse(null);
        stored = next;
        return Serialization.asJson(next.runTime).replace('"', '\'');
    }

    private static FailureGroupStatus parse(String status) {
        return Serialization.unmarshal(status.replace('\'', '"'), FailureGroupStatus.class);
    }
}
