// The positions of the numbers in a frame, and the size of each record. The page imports this file, and `wasm/build.rs`
// turns its lines into constants of Rust. `Session::frame` says what the numbers mean.

export const HEADER_NOW = 0;
export const HEADER_SERVERS = 1;
export const HEADER_CLIENTS = 2;
export const HEADER_MESSAGES = 3;
export const HEADER_CUTS = 4;
export const HEADER_EVENTS = 5;
export const HEADER_NEXT_DUE = 6;
export const HEADER_LOGS_VERSION = 7;
export const HEADER_CLIENTS_VERSION = 8;
export const HEADER_VIOLATIONS = 9;
export const HEADER = 10;

export const SERVER_ID = 0;
export const SERVER_ROLE = 1;
export const SERVER_STATUS = 2;
export const SERVER_TERM = 3;
export const SERVER_VOTED_FOR = 4;
export const SERVER_LEADER = 5;
export const SERVER_COMMIT_INDEX = 6;
export const SERVER_LAST_APPLIED = 7;
export const SERVER_LAST_INDEX = 8;
export const SERVER_TIMER_FROM = 9;
export const SERVER_TIMER_DUE = 10;
export const SERVER_VOTES = 11;
export const SERVER_DURABLE_INDEX = 12;
export const SERVER_PENDING_WRITES = 13;
export const SERVER_STORE_KEYS = 14;
export const SERVER_WAITING = 15;
export const SERVER_VOTERS = 16;
export const SERVER_LEARNERS = 17;
export const SERVER_CLOCK = 18;
export const SERVER_DISK = 19;
export const SERVER = 20;

export const CLIENT_ID = 0;
export const CLIENT_WAITING = 1;
export const CLIENT_TARGET = 2;
export const CLIENT_NUMBER = 3;
export const CLIENT_SINCE = 4;
export const CLIENT_ATTEMPTS = 5;
export const CLIENT = 6;

export const MESSAGE_ID = 0;
export const MESSAGE_KIND = 1;
export const MESSAGE_FROM = 2;
export const MESSAGE_TO = 3;
export const MESSAGE_TERM = 4;
export const MESSAGE_SENT = 5;
export const MESSAGE_DUE = 6;
export const MESSAGE_LOST = 7;
export const MESSAGE_A = 8;
export const MESSAGE_B = 9;
export const MESSAGE_DUPLICATE = 10;
export const MESSAGE_HELD = 11;
export const MESSAGE = 12;

export const CUT_FROM = 0;
export const CUT_TO = 1;
export const CUT = 2;
