import { waitForIdle } from '../../cib/live';
import { ruleState } from '../../constraint/effect';
import type { Pcs } from '../../context';
import { PcsError } from '../../errors';
import { parseTimeout } from '../../options';
import { command, PcsUsageError } from '../../router';
import type { CommandChanges } from '../changes';
import type { StatusProfile } from '../course/status';
import { queryResource } from './status/query';

export const status: StatusProfile = {
  cyclingAgents: ['fence_sbd'],
  isInEffect: ({ children }, now) => !children.some((rule) => ruleState(rule, now) === 'expired'),
};

async function wait(pcs: Pcs, [timeout = '0', ...more]: string[]): Promise<void> {
  if (more.length > 0) throw new PcsUsageError();
  const seconds = parseTimeout(timeout);
  if (seconds === undefined) throw new PcsError(`'${timeout}' is not a valid number of seconds to wait`);
  await waitForIdle(pcs, seconds);
}

export const statusCommands: CommandChanges = {
  'status query': { commands: { resource: queryResource } },
  'status wait': command('', wait),
};
