package main

// Hunts in a row: each goes on with new seeds, and their runs add up while the code stays the same.

import (
	"crypto/sha256"
	"fmt"
	"strings"
)

// A series is the optional fields of findings.json that say where the last hunt has stopped.
type series struct {
	NextSeed  uint32 `json:"nextSeed,omitempty"`
	Code      string `json:"code,omitempty"`      // a fingerprint of the code, and of all else that decides the runs
	TotalRuns int    `json:"totalRuns,omitempty"` // of that code
}

// continues is false if the person has chosen the seeds. Earlier hunts may have played them, so they add nothing.
func (o *options) continues() bool {
	for _, flag := range o.given {
		if flag.name == "seed" || flag.name == "seeds" && strings.Contains(flag.value, "..") {
			return false
		}
	}
	return o.secret == "" && o.replayed == nil
}

func (h *hunt) fingerprint() string {
	hash := sha256.New()
	fmt.Fprint(hash, h.setting("any"), h.buildFlags, h.testFlags, h.vars)
	for _, p := range h.lab.packages {
		for _, f := range p.files {
			fmt.Fprint(hash, len(f.text), f.text)
		}
	}
	return fmt.Sprintf("%.8x", hash.Sum(nil))
}

// extend adds this hunt to the series, and returns the fingerprint of its code; "" if it is no part of the series.
func (h *hunt) extend(kept *keptFile) string {
	if !h.continues() {
		return ""
	}
	if code := h.fingerprint(); kept.Code != code {
		kept.Code, kept.TotalRuns = code, 0
		for _, f := range kept.Findings {
			f.Unseen = 0
		}
	}
	kept.NextSeed, kept.TotalRuns = uint32(h.next), kept.TotalRuns+total(h.counted.all)
	for _, f := range kept.Findings {
		f.Unseen += h.counted.seenBy(f.Judge)[f.Mix]
	}
	return kept.Code
}
