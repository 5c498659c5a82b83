package probe

import "testing"

func TestAddedFunctionsAreNoFrames(t *testing.T) {
	for _, file := range []string{"/kvrafttap/added.go", "C:/lab/raft/kvrafttap/added.go"} {
		if frames := appendFrame(nil, "lab/raft.(*Raft).Start", file, 3); frames != nil {
			t.Error(frames)
		}
	}
}
