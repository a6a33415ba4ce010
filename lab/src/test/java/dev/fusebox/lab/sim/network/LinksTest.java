package dev.fusebox.lab.sim.network;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.message.Message;
import dev.fusebox.lab.sim.engine.EventKind;
import dev.fusebox.lab.sim.engine.EventQueue;
import dev.fusebox.lab.sim.scenario.Fault;
import dev.fusebox.lab.sim.scenario.NetworkSettings;
import dev.fusebox.lab.sim.scenario.NetworkSettings.Links;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LinksTest {
    private static final long MILLISECOND = 1_000_000L;

    private final EventQueue<EventKind> events = new EventQueue<>(EventKind.class);
    private final NetworkFaults impairments = new NetworkFaults(0);

    private record Arrival(long millis, long number) {}

    @Test
    void simulatedDatagramsArriveInOrderAfterTheConfiguredDelayAndJitter() {
        NetworkMedium medium = medium(settings(0, 0, 0));
        send(new DatagramLinks(medium), medium, 200);

        List<Arrival> arrivals = arrivals(new DatagramLinks(medium), medium);

        assertThat(arrivals).extracting(Arrival::number).isSorted().hasSize(200);
        assertThat(arrivals).extracting(Arrival::millis).allMatch(ms -> ms >= 10 && ms <= 15);
    }

    @Test
    void simulatedDatagramsLostOnALossyLinkAreNotRetransmitted() {
        impairments.begin(0, new Fault.Link(0, 1, true, false, 0.5));
        NetworkMedium medium = medium(settings(0, 0, 0));
        send(new DatagramLinks(medium), medium, 1_000);

        assertThat(arrivals(new DatagramLinks(medium), medium)).hasSizeBetween(430, 570);
    }

    @Test
    void simulatedDatagramsAreDuplicatedAndReorderedWhenConfigured() {
        NetworkMedium medium = medium(settings(0, 0.2, 0.2));
        send(new DatagramLinks(medium), medium, 1_000);

        List<Arrival> arrivals = arrivals(new DatagramLinks(medium), medium);

        assertThat(arrivals).hasSizeBetween(1_150, 1_250);
        assertThat(arrivals.stream().map(Arrival::number).toList())
                .isNotEqualTo(arrivals.stream().map(Arrival::number).sorted().toList());
    }

    @Test
    void simulatedStreamDeliversAllMessagesInOrderAfterRetransmittingALostSegment() {
        impairments.begin(0, new Fault.Link(0, 1, true, false, 1));
        NetworkMedium medium = medium(settings(0, 0, 0));
        StreamLinks streams = new StreamLinks(medium);
        send(streams, medium, 3);
        impairments.end(0);

        List<Arrival> arrivals = arrivals(streams, medium);

        assertThat(arrivals).extracting(Arrival::number).containsExactly(0L, 1L, 2L);
        assertThat(arrivals).extracting(Arrival::millis).allMatch(ms -> ms >= 210 && ms <= 215);
    }

    @Test
    void simulatedStreamRetransmitsAfter200MillisecondsAndThenDoublesTheDelay() {
        impairments.begin(0, new Fault.Link(0, 1, true, false, 1));
        NetworkMedium medium = medium(settings(0, 0, 0));
        StreamLinks streams = new StreamLinks(medium);
        send(streams, medium, 1);
        List<Long> tries = new ArrayList<>();
        while (tries.size() < 4 && events.next(Long.MAX_VALUE)) {
            tries.add(events.atNanos() / MILLISECOND);
            streams.retransmit(medium.link(0, 1), events.number());
        }

        assertThat(tries).containsExactly(200L, 600L, 1_400L, 3_000L);
    }

    @Test
    void simulatedStreamStopsDeliveringWhenItsAcknowledgementsAreLost() {
        impairments.begin(0, new Fault.Link(0, 1, false, true, 1));
        NetworkMedium medium = medium(settings(0, 0, 0));
        StreamLinks streams = new StreamLinks(medium);
        Link link = medium.link(0, 1);
        link.open(1);
        streams.send(link, new Message.Ack(0));
        events.add(250 * MILLISECOND, EventKind.OPERATOR, 0, 0, 0);
        List<Long> heard = new ArrayList<>();
        while (events.next(5_000 * MILLISECOND)) {
            switch (events.kind()) {
                case OPERATOR -> streams.send(link, new Message.Ack(1));
                case RETRANSMISSION -> streams.retransmit(link, events.number());
                default -> heard.add(((Message.Ack) events.content()).sequence());
            }
        }

        assertThat(heard).containsExactly(0L);
    }

    @Test
    void simulatedStreamLosesItsQueuedMessagesWhenTheConnectionCloses() {
        impairments.begin(0, new Fault.Link(0, 1, true, false, 1));
        NetworkMedium medium = medium(settings(0, 0, 0));
        StreamLinks streams = new StreamLinks(medium);
        send(streams, medium, 3);
        impairments.end(0);
        medium.link(0, 1).close();

        assertThat(arrivals(streams, medium)).isEmpty();
    }

    @Test
    void lossRatesOfOverlappingNetworkFaultsCombineAndEndWithEachFault() {
        impairments.begin(1, new Fault.Drop(List.of(1), true, 0.5, 0, 0));
        impairments.begin(2, new Fault.Drop(List.of(0), false, 0.5, 0, 0));
        impairments.begin(3, new Fault.Partition(List.of(List.of(0), List.of(2))));
        impairments.begin(4, new Fault.Delay(List.of(0), 7));

        assertThat(impairments.loss(0, 1)).isEqualTo(0.75);
        assertThat(impairments.loss(1, 0)).isZero();
        assertThat(impairments.loss(1, 2)).isEqualTo(1);
        assertThat(impairments.lateNanos(0)).isEqualTo(7);
        impairments.end(2);
        assertThat(impairments.loss(0, 1)).isEqualTo(0.5);
    }

    private void send(LinkModel links, NetworkMedium medium, int count) {
        medium.link(0, 1).open(1);
        for (int i = 0; i < count; i++) {
            links.send(medium.link(0, 1), new Message.Ack(i));
        }
    }

    private List<Arrival> arrivals(LinkModel links, NetworkMedium medium) {
        List<Arrival> arrivals = new ArrayList<>();
        while (events.next(60_000 * MILLISECOND)) {
            if (events.content() instanceof Message.Ack ack) {
                arrivals.add(new Arrival(events.atNanos() / MILLISECOND, ack.sequence()));
            } else {
                links.retransmit(medium.link(events.target(), events.other()), events.number());
            }
        }
        return arrivals;
    }

    private NetworkMedium medium(NetworkSettings settings) {
        return new NetworkMedium(events, settings, impairments, 3, 1);
    }

    private static NetworkSettings settings(double loss, double duplicate, double reorder) {
        return new NetworkSettings(10 * MILLISECOND, 5 * MILLISECOND, loss, duplicate, reorder, Links.DATAGRAM);
    }
}
