// Node loads this before each command. An old Node would fail on the imports of the other scripts, without naming the cause.
if (Number.parseInt(process.versions.node, 10) < 26) {
  console.error(`This is Node ${process.versions.node}; expected 26 or later.`);
  console.error('Install it from https://nodejs.org, or with nvm: nvm install 26');
  process.exit(1);
}
