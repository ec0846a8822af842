import { profileOf } from '../../../machine/distribution/profile';
import type { Process } from '../../../shell/process';
import type { LogEntry } from '../../../world/unit';

interface Explanation {
  message: RegExp;
  subject: string;
  text: string;
}

/** The subjects are systemd's titles. The texts say what the event means to an administrator. */
const catalogue = (unit: string): readonly Explanation[] => [
  {
    message: /Main process exited, code=/,
    subject: 'Unit process exited',
    text: `The program behind ${unit} has ended.\nAfter code=exited, status is what it returned; after code=killed, it is the signal.`,
  },
  {
    message: /Failed with result '/,
    subject: 'Unit failed',
    text: `"systemctl --failed" lists ${unit} until it starts again or is reset.`,
  },
  {
    message: /Deactivated successfully/,
    subject: 'Unit succeeded',
    text: `${unit} ended without an error, and is now inactive.`,
  },
  {
    message: /^Starting /,
    subject: `A start job for unit ${unit} has begun execution`,
    text: `systemd is waiting for ${unit} to come up.`,
  },
  {
    message: /^(Started|Finished|Reached target) /,
    subject: `A start job for unit ${unit} has finished successfully`,
    text: `Units that are ordered after ${unit} may start now.`,
  },
  {
    message: /^Failed to start /,
    subject: `A start job for unit ${unit} has failed`,
    text: `${unit} did not come up. Its own messages, further up, usually say why.`,
  },
  {
    message: /^Stopping /,
    subject: `A stop job for unit ${unit} has begun execution`,
    text: `systemd is waiting for ${unit} to shut down.`,
  },
  {
    message: /^Stopped /,
    subject: `A stop job for unit ${unit} has finished`,
    text: `${unit} is down. If it is enabled, it still starts at the next boot.`,
  },
];

/** The lines that `journalctl -x` adds below an entry. */
export function explanation(process: Process, entry: LogEntry): string {
  if (entry.identifier !== 'systemd' || !entry.unit) return '';
  const found = catalogue(entry.unit).find(({ message }) => message.test(entry.message));
  if (!found) return '';

  const support = profileOf(process.machine).supportUrl;
  const lines = [
    `Subject: ${found.subject}`,
    'Defined-By: systemd',
    `Support: ${support}`,
    '',
    ...found.text.split('\n'),
  ];
  return lines.map((line) => `░░ ${line}\n`).join('');
}
