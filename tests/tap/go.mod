module kvraft-tap-tests

go 1.25
