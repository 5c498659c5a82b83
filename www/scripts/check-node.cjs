// Node loads this before each command. An old Node would fail on the imports of the other scripts, without naming the cause.
const [major = 0, minor = 0] = process.versions.node.split('.').map(Number);
if (!(major >= 24 || (major === 22 && minor >= 13) || (major === 20 && minor >= 19))) {
  console.error(
    `This is Node ${process.versions.node}; expected 20.19, 22.13, 24, or a later version of one of these.`,
  );
  console.error('Install it from https://nodejs.org, or with nvm: nvm install 24');
  process.exit(1);
}
