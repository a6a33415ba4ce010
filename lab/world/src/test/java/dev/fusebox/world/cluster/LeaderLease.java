package dev.fusebox.world.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import dev.fusebox.operator.kubernetes.requests.ApiRequests;
import dev.fusebox.operator.leader.LeaseRecord;
import dev.fusebox.operator.leader.LeaseStore;
import java.io.IOException;
import java.util.Optional;

/** The leader's Lease on the model of the API server. */
record LeaderLease(ApiRequests requests) implements LeaseStore {
    private static final String LEASES = "/apis/coordination.k8s.io/v1/namespaces/fusebox-system/leases";
    static final String PATH = LEASES + "/fusebox-operator";

    @Override
    public Optional<LeaseRecord> read() throws Unavailable {
        return record(requests.get(PATH));
    }

    @Override
    public Optional<LeaseRecord> write(LeaseRecord claim, Optional<String> over) throws Unavailable {
        String lease = "{'metadata':{'name':'fusebox-operator','resourceVersion':'" + over.orElse("") + "'},'holder':'"
                + claim.holder() + "','address':'" + claim.address() + "','token':'" + claim.token() + "','term':"
                + claim.term() + "}";
        return record(requests.send(
                over.isPresent() ? "PUT" : "POST",
                over.isPresent() ? PATH : LEASES,
                ApiRequests.JSON,
                lease.replace('\'', '"')));
    }

    private static Optional<LeaseRecord> record(ApiRequests.Reply reply) throws Unavailable {
        if (reply.code() == 404 || reply.code() == 409) {
            return Optional.empty();
        }
        if (!reply.good()) {
            throw new Unavailable("no Lease", new IOException("status " + reply.code()));
        }
        JsonNode lease = reply.body();
        return Optional.of(new LeaseRecord(
                lease.path("holder").asText(),
                lease.path("address").asText(),
                lease.path("token").asText(),
                lease.path("term").asLong(),
                lease.at("/metadata/resourceVersion").asText()));
    }
}
