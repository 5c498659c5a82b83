import java.util.List;
import java.util.Locale;
import java.util.concurrent.locks.ReentrantLock;

class Raft {
  int me, currentTerm, votedFor = -1, commitIndex;
  String role = "follower";
  List<Integer> logTerms = List.of();

  // Use it as any lock: mu.lock(); try { ... } finally { mu.unlock(); }
  final ReentrantLock mu = new ReentrantLock() {
    String shown = "";

    @Override public void unlock() {
      String line = String.format(Locale.ROOT,
          "{'e':'state','s':%d,'term':%d,'vote':%d,'role':'%s','commit':%d,'from':1,'log':%s",
          me, currentTerm, votedFor, role, commitIndex, logTerms).replace('\'', '"');
      if (getHoldCount() == 1 && !line.equals(shown)) {
        StackTraceElement caller = new Throwable().getStackTrace()[1];
        System.out.print((shown = line) + ",\"t\":" + System.currentTimeMillis() + ",\"in\":\"" + caller.getMethodName()
            + "\",\"at\":\"" + caller.getFileName() + ":" + caller.getLineNumber() + "\"}\n");
      }
      super.unlock();
    }
  };

  // Two servers become leader of one term.
  public static void main(String[] args) {
    for (int me = 0; me < 2; me++) {
      Raft raft = new Raft();
      for (String role : List.of("candidate", "leader", "leader")) {
        raft.mu.lock();
        try {
          raft.me = raft.votedFor = me;
          raft.currentTerm = 2;
          raft.role = role;
          raft.logTerms = List.of(1, 1);
        } finally {
          raft.mu.unlock();
        }
      }
    }
  }
}
