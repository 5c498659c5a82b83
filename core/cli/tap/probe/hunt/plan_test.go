//go:build go1.25

package hunt

import (
	"fmt"
	"hash/fnv"
	"testing"
)

// If this fails, findings and links that people have stored play other runs. Do not change the expected values.
func TestPlansAndNumbersOfDecisionsAreFrozen(t *testing.T) {
	digest := fnv.New64a()
	for seed := range 100 {
		p := makePlan(dice(seed), named("all")&(1<<firstKinds-1), true, traits{Commands: true, Tempo: 1})
		fmt.Fprint(digest, described[:firstKinds], p.on, p.rates[:firstKinds], p.aim, p.strikes, p.length, p.pace, p.load, p.outage, p.silent, p.nap)
	}
	if digest.Sum64() != 0x3ed8b70dbdd010a1 {
		t.Errorf("the plans have changed: %#x", digest.Sum64())
	}
	if number := numberOf(command, oneGroup.positionAt(400*ms, 0, 0)); number != 8388621 {
		t.Error("the numbers have changed:", number)
	}
	last := oneGroup.positionAt(24*3600*1000*ms, theHunt, objects-1)
	for k := kind(firstKinds); k < turns; k++ {
		if numberOf(k, 0) <= numberOf(k-1, last) || numberOf(k, last) >= 1<<53 {
			t.Errorf("kind %d has no range of its own", k)
		}
	}
}
