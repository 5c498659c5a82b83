//! Tests the engine through its `Handle`. `tests/tests/servers` tests whole processes.

mod calls;

mod cluster;

mod folders;

mod members;
