package dev.fusebox.agent.wire;

import dev.fusebox.core.hang.Hang;
import dev.fusebox.core.hang.RankActivity;
import dev.fusebox.core.hang.RankProcess;
import dev.fusebox.core.hang.RankSample;
import dev.fusebox.core.hang.Sight;
import dev.fusebox.proto.v1.HungProcess;
import dev.fusebox.proto.v1.RankReport;
import java.util.List;

/** The parts of hang detection's messages that are about ranks. Decoding throws on anything out of range. */
final class RankCodec {
    private RankCodec() {}

    static HungProcess encode(Hang.HungProcess process) {
        return HungProcess.newBuilder()
                .setMember(process.member().value())
                .setRank(process.rank())
                .setPid(process.pid())
                .setLocation(process.location())
                .build();
    }

    static RankReport encode(RankActivity ranks) {
        RankReport.Builder wire = RankReport.newBuilder()
                .setWorldSize(ranks.worldSize())
                .setCount(ranks.count())
                .setSight(RankReport.Sight.valueOf(ranks.sight().name()))
                .setServes(ranks.serves())
                .setMovingSamples(ranks.movingSamples())
                .setJoiningMilliseconds(ranks.joiningMillis())
                .addAllSideGroups(ranks.sideGroups());
        for (RankProcess process : ranks.processes()) {
            wire.addRanks(RankReport.Rank.newBuilder()
                    .setRank(process.rank())
                    .setPid(process.pid())
                    .setState(RankReport.State.valueOf(process.state().name()))
                    .setStillMilliseconds(process.stillMillis())
                    .setLocation(process.location())
                    .setOperation(encode(process.operation()))
                    .setUsual(encode(process.usual())));
        }
        return wire.build();
    }

    private static RankReport.Operation encode(RankProcess.Operation operation) {
        return RankReport.Operation.newBuilder()
                .setName(operation.name())
                .setGroup(operation.group())
                .setGroupSize(operation.groupSize())
                .setSequence(operation.sequence())
                .setShape(operation.shape())
                .build();
    }

    static List<Hang.HungProcess> decode(List<HungProcess> processes) {
        FieldValidator.count("hung processes", processes.size(), Hang.MAX_PROCESSES);
        return processes.stream()
                .map(wire -> new Hang.HungProcess(
                        FieldValidator.member(wire.getMember()),
                        ranks("rank", wire.getRank()),
                        pid(wire.getPid()),
                        location(wire.getLocation())))
                .toList();
    }

    static RankActivity decode(RankReport wire) {
        int count = FieldValidator.count("rank", wire.getCount(), RankSample.MAX_PROCESSES);
        FieldValidator.count("process", wire.getRanksCount(), count);
        return new RankActivity(
                ranks("world size", wire.getWorldSize()),
                count,
                FieldValidator.inRange("moving samples", wire.getMovingSamples(), 0, Integer.MAX_VALUE),
                FieldValidator.counter("joining time", wire.getJoiningMilliseconds()),
                sideGroups(wire.getSideGroupsList()),
                wire.getRanksList().stream().map(RankCodec::decode).toList(),
                wire.getSight() == RankReport.Sight.UNRECOGNIZED
                        ? Sight.UNKNOWN
                        : Sight.valueOf(wire.getSight().name()),
                wire.getServes());
    }

    private static RankProcess decode(RankReport.Rank wire) {
        return new RankProcess(
                ranks("rank", wire.getRank()),
                pid(wire.getPid()),
                wire.getState() == RankReport.State.UNRECOGNIZED
                        ? RankProcess.State.MOVING
                        : RankProcess.State.valueOf(wire.getState().name()),
                FieldValidator.counter("still time", wire.getStillMilliseconds()),
                location(wire.getLocation()),
                decode(wire.getOperation()),
                decode(wire.getUsual()));
    }

    private static RankProcess.Operation decode(RankReport.Operation wire) {
        return new RankProcess.Operation(
                name(wire.getName()),
                name(wire.getGroup()),
                ranks("group size", wire.getGroupSize()),
                FieldValidator.counter("sequence", wire.getSequence()),
                name(wire.getShape()));
    }

    static List<String> sideGroups(List<String> names) {
        FieldValidator.count("side group", names.size(), RankActivity.MAX_SIDE_GROUPS);
        return names.stream().map(RankCodec::name).toList();
    }

    private static int ranks(String field, int value) {
        return FieldValidator.inRange(field, value, 0, RankSample.MAX_WORLD_SIZE);
    }

    private static int pid(int value) {
        return FieldValidator.inRange("pid", value, 0, Integer.MAX_VALUE);
    }

    private static String name(String value) {
        return FieldValidator.text("name", value, RankProcess.MAX_NAME);
    }

    private static String location(String value) {
        return FieldValidator.text("location", value, RankProcess.MAX_LOCATION);
    }
}
