package probe

import "testing"

func TestListsOfDecisions(t *testing.T) {
	for list, want := range map[string]string{"": ".......", "!": "xxxxxxx", "0,4-5": "x...xx.", "!tester,6": "xxx..x."} {
		off, err := parseOff(list)
		for n, mark := range want {
			if err != nil || off(n) != (mark == 'x') {
				t.Errorf("%q, decision %d: %v", list, n, err)
			}
		}
	}
	for _, list := range []string{"x", "1-", "-1", "1-2-3", "99999999999999999999"} {
		if _, err := parseOff(list); err == nil {
			t.Errorf("%q was accepted", list)
		}
	}
}
