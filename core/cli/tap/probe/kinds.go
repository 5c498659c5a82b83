package probe

// The sentences with which the probe ends a test. Each row has one line: see ../kinds.go.
var (
	waitsWithLock = Sentence{"tap-waits-with-lock", "{server} waits at {at} with the lock that it took at {taken}. Waiting for the lock: {waiting}."}
	keepsLock     = Sentence{"tap-keeps-lock", "{server} has not released the lock that it took at {taken}. Waiting for the lock: {waiting}."}
	stopsTime     = Sentence{"tap-stops-time", "The loop at {at} runs without a sleep, so virtual time cannot pass."}
	neverEnds     = Sentence{"tap-never-ends", "The test has not ended after 10 minutes of virtual time."}
)
