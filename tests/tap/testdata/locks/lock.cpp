#include <chrono>
#include <cstdio>
#include <mutex>
#include <string>
#include <vector>

struct Raft {
  int me, currentTerm = 0, votedFor = -1, commitIndex = 0;
  std::string role = "follower", shown = "";
  std::vector<int> logTerms = {};
  std::mutex mu = {};
};

// Use `Traced lock(raft);` in place of std::lock_guard.
class Traced {
  Raft &r;
  std::lock_guard<std::mutex> guard;
  std::string in, at;

 public:
  explicit Traced(Raft &raft, const char *function = __builtin_FUNCTION(), std::string file = __builtin_FILE(),
                  int line = __builtin_LINE())
      : r(raft), guard(raft.mu), in(function), at(file.substr(file.find_last_of("/\\") + 1) + ":" + std::to_string(line)) {}
  ~Traced() {
    using std::to_string;
    std::string log;
    for (int term : r.logTerms) log += (log.empty() ? "" : ",") + to_string(term);
    std::string line = R"({"e":"state","s":)" + to_string(r.me) + R"(,"term":)" + to_string(r.currentTerm) +
                       R"(,"vote":)" + to_string(r.votedFor) + R"(,"role":")" + r.role + R"(","commit":)" +
                       to_string(r.commitIndex) + R"(,"from":1,"log":[)" + log + "]";
    if (line == r.shown) return;
    r.shown = line;
    double ms = std::chrono::duration<double, std::milli>(std::chrono::system_clock::now().time_since_epoch()).count();
    std::printf("%s,\"t\":%lld,\"in\":\"%s\",\"at\":\"%s\"}\n", line.c_str(), (long long)ms, in.c_str(), at.c_str());
    std::fflush(stdout);
  }
};

// Two servers become leader of one term.
int main() {
  for (int me : {0, 1}) {
    Raft raft{me};
    for (const char *role : {"candidate", "leader", "leader"}) {
      Traced lock(raft);
      raft.currentTerm = 2, raft.votedFor = me, raft.role = role, raft.logTerms = {1, 1};
    }
  }
}
