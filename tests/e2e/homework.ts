/** A teacher's own lesson and challenge. */
export const LESSON = `# Week 4

\`\`\`setup
{ "seed": 1, "revision": 3, "servers": 3, "clients": 1 }
\`\`\`

S3 is down.

\`\`\`ask
do timeout 1
until { "leader": 1 }
then
do crash 3
ready
? Does C1 get a reply?
+ Yes
  if { "returned": "C1" }
- No
  if { "not": { "returned": "C1" } }
do put sky rain
wait 1000
= Two of three are enough.
\`\`\`

## That is all.
`;

export const CHALLENGE = `{
  "format": 1, "id": "twice", "title": "A request in the log twice", "level": 1,
  "caption": "Make the Clerk retry.",
  "start": { "format": 1, "revision": 2, "logs": "S1: 1 leader; S2: 1; S3: 1", "bugs": ["forget-duplicates"], "until": 600000 },
  "goals": [{ "that": { "logged": "C1", "times": 2 }, "say": "A log has the request twice." }]
}`;

/** The leader's reply is lost, so the Clerk asks it again. */
export const SOLUTION = ['cut S1 C1', 'append sky bow'];
