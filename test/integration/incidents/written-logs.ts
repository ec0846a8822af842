/** Logs that are written in a test, and the accounts of them. */

import type { GivenFile } from '../../../src/incidents/files/unpack';
import { openIncident } from '../../../src/incidents/incident';
import { given } from '../reports';

export const storyOf = async (...files: GivenFile[]) => (await openIncident(files)).story;
export const summaryOf = async (...files: GivenFile[]) =>
  (await storyOf(...files)).summary.flatMap(({ statements }) => statements.map(({ text }) => text.en)).join('\n');

/** Each row is `SECONDS DAEMON MESSAGE`, counted from 10:00:00 on a clock that is `ahead` seconds fast. */
export function log(host: string, rows: string, ahead = 0): GivenFile {
  const lines = [...rows.matchAll(/(\d+) (\S+) (.*)/g)].map(([, seconds, daemon, message]) => {
    const time = new Date(Date.UTC(2024, 2, 1, 10, 0, Number(seconds) + ahead)).toISOString();
    return `Mar  1 ${time.slice(11, 19)} ${host} ${daemon}[1]: ${daemon === 'corosync' ? '' : 'notice: '}${message}\n`;
  });
  return { ...given(`${host}.log`, lines.join('')), time: Date.UTC(2024, 2, 2) };
}
