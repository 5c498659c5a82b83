// Installs the languages and the JSON libraries that the starters of `kvraft-lab node` need.
import { existsSync } from 'node:fs';

import { installPackages } from '../apt.mjs';
import { goEnv } from './go.mjs';
import { which } from '../run.mjs';

/** @returns {Promise<Record<string, string>>} the environment in which all starters can be built */
export async function startersEnv() {
  const found = {
    'g++': which('c++'),
    'default-jdk-headless': which('javac'),
    'nlohmann-json3-dev': existsSync('/usr/include/nlohmann/json.hpp'),
    'libgoogle-gson-java': existsSync('/usr/share/java/gson.jar'),
  };
  const missing = Object.keys(found).filter((name) => !found[name]);
  if (missing.length > 0) await installPackages(missing, `The starters need these Debian packages: ${missing.join(', ')}.`);
  return goEnv();
}
