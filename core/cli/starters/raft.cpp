// Needs nlohmann/json (Debian: nlohmann-json3-dev). Build it: c++ -std=c++17 -o raft raft.cpp
// Run it: kvraft-lab test --test Hello -- ./raft
#include <iostream>
#include <nlohmann/json.hpp>
#include <optional>
using nlohmann::json;

// One life of a server. Keep all variables here: a crash must clear them.
struct Raft {
  int me, servers, term, vote;
  std::string role = "follower";

  explicit Raft(const json& init) : me(init["me"]), servers(init["servers"]), term(init["saved"]["term"]) {
    vote = init["saved"]["vote"].is_null() ? -1 : init["saved"]["vote"].get<int>();
  }

  json step(const json& line) {
    json out = {{"line", line["line"]}};
    int heard = line.value("message", line.value("response", json::object())).value("term", 0);
    if (heard > term) term = heard, vote = -1, role = "follower";
    if (line.contains("init") || line.contains("timer")) out["timer"] = 300 + line["random"].get<int>() % 300;
    if (line.contains("timer")) {
      term++, vote = me, role = "candidate";
      for (int to = 0; to < servers; to++) {
        if (to == me) continue;
        out["send"].push_back({{"to", to}, {"kind", "vote"}, {"term", term}, {"lastLogIndex", 0}, {"lastLogTerm", 0}});
      }
    } else if (line.contains("message")) {
      // Your part: handle each kind as in Figure 2. This refuses everything.
      out["response"] = {{"term", term}, {"voteGranted", false}, {"success", false}};
    } else if (line.contains("response")) {
      // Your part: count the votes. line["sent"] is your request.
      out["say"] = "a response from S" + line["from"].dump();
    }
    // Your part: a leader appends line["start"] to its log, and sets out["index"].
    out["save"] = {{"term", term}, {"vote", vote}};
    out["state"] = {{"role", role}, {"term", term}, {"vote", vote}};
    return out;
  }
};

int main() {
  std::optional<Raft> raft;
  for (std::string text; std::getline(std::cin, text);) {
    json line = json::parse(text);
    if (line.contains("init")) raft.emplace(line["init"]);
    std::cout << raft->step(line) << std::endl;
  }
}
