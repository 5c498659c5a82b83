//go:build go1.25

package hunt

// The lab's random numbers come from the seed of the run, and each server has its own.

import (
	crypto "crypto/rand"
	"encoding/binary"
	"math/rand"
	rand2 "math/rand/v2"
)

// Rand and Rand2 replace the functions of math/rand and math/rand/v2.
var Rand, Rand2 = rand.New(source{}), rand2.New(source{})

// N replaces the function of math/rand/v2.
func N[T ~int | ~int8 | ~int16 | ~int32 | ~int64 | ~uint | ~uint8 | ~uint16 | ~uint32 | ~uint64 | ~uintptr](n T) T {
	if n <= 0 {
		return rand2.N(n)
	}
	return T(Rand2.Uint64N(uint64(n)))
}

// NewSource replaces the function of math/rand. A source in a global variable would carry one run into the next.
func NewSource(seed int64) rand.Source { return &ownSource{seed: seed} }

type source struct{}

func (source) Uint64() uint64 {
	if w := hunted; w != nil {
		return w.random()
	}
	return rand.Uint64()
}

func (s source) Int63() int64 {
	if hunted == nil {
		return rand.Int63()
	}
	return int64(s.Uint64() >> 1)
}

func (source) Seed(seed int64) {
	if hunted == nil {
		rand.Seed(seed)
	}
}

// Read replaces the reader of crypto/rand, from which Clerks take their ids.
func (s source) Read(p []byte) (int, error) {
	for done := 0; done < len(p); {
		done += copy(p[done:], binary.LittleEndian.AppendUint64(nil, s.Uint64()))
	}
	return len(p), nil
}

func seedCrypto() { crypto.Reader = source{} }

// An ownSource is an ordinary source in a test.
type ownSource struct {
	seed int64
	real rand.Source
}

func (s *ownSource) Seed(seed int64) { *s = ownSource{seed: seed} }

func (s *ownSource) Int63() int64 {
	if hunted != nil {
		return source{}.Int63()
	}
	if s.real == nil {
		s.real = rand.NewSource(s.seed)
	}
	return s.real.Int63()
}
