import dev.fusebox.client.Agent;
import dev.fusebox.client.Lifeline;
import java.io.BufferedReader;
import java.io.InputStreamReader;

/** One of several processes of a pod. The argument says how it holds its lifeline, and a line of input how it ends. */
public final class OneOfSeveral {
    public static void main(String[] arguments) throws Exception {
        Agent agent = Agent.local();
        if (arguments[0].equals("block")) {
            try (Lifeline held = agent.lifeline()) {
                work(agent);
            }
        } else {
            agent.lifeline();
            work(agent);
        }
    }

    private static void work(Agent agent) throws Exception {
        System.out.println("held");
        switch (new BufferedReader(new InputStreamReader(System.in)).readLine()) {
            case "leave" -> agent.leave("done");
            case "exit 0" -> System.exit(0);
            case "exit 1" -> System.exit(1);
            case "halt" -> Runtime.getRuntime().halt(1);
            case "raise" -> throw new IllegalStateException("the work failed");
            default -> {}
        }
    }
}
