package dev.fusebox.operator.kubernetes.requests;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.kubernetes.readers.StatusReader;
import dev.fusebox.operator.rules.RepairHistory;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Migrates a group's spent budget from the ConfigMap in which releases up to 0.1.0 have stored it. The repair worker
 * asks for it while the group has no {@code status.repairs}, and writes it there. The ledger has ages as of its last
 * write. Its budgets for owners and for the cluster no longer exist, and are ignored.
 */
final class LedgerMigration {
    private static final Logger LOG = LoggerFactory.getLogger(LedgerMigration.class);

    private LedgerMigration() {}

    /** Returns an empty history if there is no ledger, and nothing if the ledger cannot be read. */
    static Optional<RepairHistory> read(ApiRequests requests, String namespace, GroupSpec spec, Instant now) {
        ApiRequests.Reply reply = requests.get("/api/v1/namespaces/" + namespace + "/configmaps/fusebox-ledger");
        String text = reply.body().path("data").path("ledger.json").asText();
        if (reply.answer() == Answer.ABSENT || (reply.good() && text.isEmpty())) {
            return Optional.of(RepairHistory.empty(spec));
        }
        JsonNode ledger = parse(text);
        if (ledger.path("version").asInt() != 1 || !ledger.path("groups").isArray()) {
            LOG.warn(
                    "group={} gets no repair until the ConfigMap {}/fusebox-ledger can be read (status {}): if it is damaged, delete it",
                    spec.key(),
                    namespace,
                    reply.code());
            return Optional.empty();
        }
        Instant written = reply.body()
                .at("/metadata/managedFields")
                .valueStream()
                .filter(manager -> manager.has("time"))
                .map(manager -> StatusReader.instant(manager.path("time").asText()))
                .max(Comparator.naturalOrder())
                .orElse(now);
        return Optional.of(history(ledger, spec, written));
    }

    private static RepairHistory history(JsonNode ledger, GroupSpec spec, Instant written) {
        RepairHistory empty = RepairHistory.empty(spec);
        // The first release had one account per group; later ones had one for each value of the resume annotation.
        Set<String> keys = Set.of(spec.uid(), spec.uid() + "@" + empty.resume());
        for (JsonNode account : ledger.path("groups")) {
            if (keys.contains(account.path("key").asText())) {
                List<RepairHistory.Entry> actions = account.path("agesNanos")
                        .valueStream()
                        .map(age -> new RepairHistory.Entry("ledger", "", "", written.minusNanos(age.asLong())))
                        .toList();
                return new RepairHistory(
                        empty.resume(),
                        actions.reversed(),
                        account.path("stalled").asBoolean());
            }
        }
        return empty;
    }

    private static JsonNode parse(String text) {
        try {
            return Serialization.jsonMapper().readTree(text);
        } catch (JsonProcessingException damaged) {
            return MissingNode.getInstance();
        }
    }
}
