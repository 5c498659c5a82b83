// Needs Gson (Debian: libgoogle-gson-java). Build it: javac -cp /usr/share/java/gson.jar Raft.java
// Run it: kvraft-lab test --test Hello -- java -cp /usr/share/java/gson.jar:. Raft
import com.google.gson.*;
import java.util.*;
import java.util.stream.IntStream;

/** One life of a server. Keep all variables here, and none static: a crash must clear them. */
public class Raft {
  int me, servers, term, vote;
  String role = "follower";

  Raft(JsonObject init) {
    var saved = init.getAsJsonObject("saved");
    me = init.get("me").getAsInt();
    servers = init.get("servers").getAsInt();
    term = saved.get("term").getAsInt();
    vote = saved.get("vote").isJsonNull() ? -1 : saved.get("vote").getAsInt();
  }

  Map<String, Object> step(JsonObject line) {
    var out = new HashMap<String, Object>(Map.of("line", line.get("line")));
    var heard = line.getAsJsonObject(line.has("message") ? "message" : "response");
    if (heard != null && heard.get("term").getAsInt() > term) {
      term = heard.get("term").getAsInt(); vote = -1; role = "follower";
    }
    if (line.has("init") || line.has("timer")) out.put("timer", 300 + line.get("random").getAsInt() % 300);
    if (line.has("timer")) {
      term++; vote = me; role = "candidate";
      out.put("send", IntStream.range(0, servers).filter(to -> to != me)
          .mapToObj(to -> Map.of("to", to, "kind", "vote", "term", term, "lastLogIndex", 0, "lastLogTerm", 0)).toArray());
    } else if (line.has("message")) {
      // Your part: handle each kind as in Figure 2. This refuses everything.
      out.put("response", Map.of("term", term, "voteGranted", false, "success", false));
    } else if (line.has("response")) {
      // Your part: count the votes. line.get("sent") is your request.
      out.put("say", "a response from S" + line.get("from"));
    }
    // Your part: a leader appends line.get("start") to its log, and puts "index".
    out.put("save", Map.of("term", term, "vote", vote));
    out.put("state", Map.of("role", role, "term", term, "vote", vote));
    return out;
  }

  public static void main(String[] arguments) {
    var gson = new Gson();
    Raft raft = null;
    for (var input = new Scanner(System.in, "UTF-8"); input.hasNextLine(); ) {
      var line = gson.fromJson(input.nextLine(), JsonObject.class);
      if (line.has("init")) raft = new Raft(line.getAsJsonObject("init"));
      System.out.println(gson.toJson(raft.step(line)));
    }
  }
}
