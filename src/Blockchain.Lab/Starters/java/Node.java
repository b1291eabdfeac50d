import java.util.*;

/** My node. Each line of standard input is an event; write one line in response. */
public class Node {
    /**
     * Returns the response: "send", "enter" and "note", or an empty map for nothing. Numbers are Integer, lists
     * are List, objects are Map: (int) event.get("clock").
     */
    static Map<String, Object> step(Map<String, Object> event) {
        if (event.get("type").equals("init")) {
            // Reset all state. You are event.get("me"); all clients are event.get("all").
            return Map.of();
        }
        return Map.of();
    }

    public static void main(String[] arguments) {
        Scanner lines = new Scanner(System.in, "UTF-8");
        while (lines.hasNextLine()) {
            System.out.println(Json.write(step(Json.readObject(lines.nextLine()))));
            System.out.flush();
        }
    }
}
