package dev.fusebox.operator.facts;

import dev.fusebox.proto.v1.ApplicationCheck;
import dev.fusebox.proto.v1.Detection;
import dev.fusebox.proto.v1.Fate;
import java.util.List;
import java.util.Optional;

/** The group shop/cart of the pods with label app=cart, but for what a test says otherwise. */
public final class TestingSpec {
    private List<LabelRequirement> selector =
            List.of(new LabelRequirement("app", LabelRequirement.Operator.IN, List.of("cart")));
    private int minMembers = 2;
    private boolean minMembersIsChosen;
    private Detection detection = Detection.getDefaultInstance();
    private String name = "cart";
    private String uid = "uid-of-cart";
    private Fate fate = Fate.NOTIFY;
    private boolean burnOnLeave;
    private boolean reformsAutomatically = true;
    private RemediationPolicy policy = RemediationPolicy.DEFAULT;
    private Optional<ApplicationCheck> application = Optional.empty();
    private String resume = "";
    private boolean controllerRanks;
    private boolean groupReadiness;
    private boolean readinessByConnections;
    private Optional<GroupType> type = Optional.empty();

    public TestingSpec selector(List<LabelRequirement> requirements) {
        selector = requirements;
        return this;
    }

    public TestingSpec named(String other) {
        name = other;
        return this;
    }

    public TestingSpec uid(String ofAnotherObject) {
        uid = ofAnotherObject;
        return this;
    }

    /** So many members are enough. With 2, the spec also has {@code elastic: true}. */
    public TestingSpec minMembers(int least) {
        minMembersIsChosen = true;
        minMembers = least;
        return this;
    }

    public TestingSpec detection(Detection settings) {
        detection = settings;
        return this;
    }

    public TestingSpec fate(Fate wanted) {
        fate = wanted;
        return this;
    }

    public TestingSpec resumed(String token) {
        resume = token;
        return this;
    }

    /** Reform is Manual, and the annotation has that value. */
    public TestingSpec manual(String token) {
        reformsAutomatically = false;
        resume = token;
        return this;
    }

    public TestingSpec policy(RemediationPolicy allowed) {
        policy = allowed;
        return this;
    }

    public TestingSpec application(Optional<ApplicationCheck> check) {
        application = check;
        return this;
    }

    public TestingSpec burnOnLeave() {
        burnOnLeave = true;
        return this;
    }

    public TestingSpec controllerRanks() {
        controllerRanks = true;
        return this;
    }

    public TestingSpec groupReadiness() {
        return groupReadiness(true);
    }

    public TestingSpec groupReadiness(boolean now) {
        groupReadiness = now;
        return this;
    }

    /** For tests of classes that get the spec after the type was found. */
    public TestingSpec type(GroupType found) {
        type = Optional.of(found);
        return this;
    }

    public TestingSpec readinessByConnections() {
        readinessByConnections = true;
        return groupReadiness();
    }

    public GroupSpec spec() {
        return new GroupSpec(
                "shop",
                name,
                uid,
                1,
                selector,
                minMembers,
                minMembersIsChosen,
                detection,
                fate,
                burnOnLeave,
                reformsAutomatically,
                policy,
                application,
                resume,
                controllerRanks,
                groupReadiness,
                readinessByConnections,
                type);
    }
}
