# Run it: kvraft-lab test --test Hello -- python3 raft.py
import json
import sys


class Raft:
    """One life of a server. Keep all variables here: a crash must clear them."""

    def __init__(self, init):
        self.me, self.servers = init["me"], init["servers"]
        self.term, self.vote = init["saved"]["term"], init["saved"]["vote"]
        self.role = "follower"

    def step(self, line):
        out = {}
        heard = line.get("message") or line.get("response")
        if heard and heard["term"] > self.term:
            self.term, self.vote, self.role = heard["term"], None, "follower"
        if "init" in line or "timer" in line:
            out["timer"] = 300 + line["random"] % 300
        if "timer" in line:
            self.term, self.vote, self.role = self.term + 1, self.me, "candidate"
            out["send"] = [
                {"to": to, "kind": "vote", "term": self.term, "lastLogIndex": 0, "lastLogTerm": 0}
                for to in range(self.servers)
                if to != self.me
            ]
        elif "message" in line:
            # Your part: handle each kind as in Figure 2. This refuses everything.
            out["response"] = {"term": self.term, "voteGranted": False, "success": False}
        elif "response" in line:
            # Your part: count the votes. line["sent"] is your request.
            out["say"] = f"a response from S{line['from']}"
        # Your part: a leader appends line["start"] to its log, and sets out["index"].
        out["save"] = {"term": self.term, "vote": self.vote}
        out["state"] = {"role": self.role, "term": self.term, "vote": self.vote}
        return out


for text in sys.stdin:
    line = json.loads(text)
    if "init" in line:
        raft = Raft(line["init"])
    print(json.dumps({"line": line["line"], **raft.step(line)}), flush=True)
