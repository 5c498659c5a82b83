// Measures the processor time of a program together with all that it starts, which Node cannot tell.
import { cpus } from 'node:os';

/** The milliseconds for which the cores of this machine have been busy. */
export function machineTime() {
  return cpus().reduce((total, { times }) => total + times.user + times.nice + times.sys, 0);
}

/**
 * The arguments of a POSIX `sh` that runs a command, and then writes its times to a file.
 * @param {string[]} command
 * @param {string} file
 */
export function timed(command, file) {
  return ['-c', '"$@"; status=$?; times > "$0"; exit $status', file, ...command];
}

/**
 * The sum of the times in such a file, in milliseconds.
 * @param {string} text such as `0m0.01s 0m0.00s` and `1m2.5s 0m3.0s`; the decimal sign is that of the locale
 */
export function sumOfTimes(text) {
  const times = [...text.replaceAll(',', '.').matchAll(/(\d+)m([\d.]+)s/g)];
  return times.reduce((total, [, minutes, seconds]) => total + Number(minutes) * 60_000 + Number(seconds) * 1000, 0);
}
