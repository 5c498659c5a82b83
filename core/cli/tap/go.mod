module kvraft-tap

go 1.18
