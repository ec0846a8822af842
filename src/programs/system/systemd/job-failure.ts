// What systemctl prints about a job that did not succeed. See the recorded examples/outcomes.txt.
import { entryOf } from '../../../kernel/records';
import type { Machine } from '../../../world/machine';
import type { JobResult } from '../../../world/unit';

/** Returns the message for a job's result. A service that failed is explained by its own `Result` property. */
export function jobFailure(machine: Machine, unit: string, result: JobResult): string {
  const failed = (cause = '') =>
    `Job for ${unit} failed${cause && ` because ${cause}`}.\nSee "systemctl status ${unit}" and "journalctl -xeu ${unit}" for details.\n`;
  const messages = {
    assert: `Assertion failed on job for ${unit}.\n`,
    canceled: `Job for ${unit} canceled.\n`,
    dependency: `A dependency job for ${unit} failed. See 'journalctl -xe' for details.\n`,
    failed: 'Job failed. See "journalctl -xe" for details.\n',
    invalid: `${unit} is not active, cannot reload.\n`,
    timeout: `Job for ${unit} timed out.\n`,
    'service exit-code': failed('the control process exited with error code'),
    'service protocol': failed('the service did not take the steps required by its unit configuration'),
    'service resources': failed('of unavailable resources or another system error'),
    'service signal': failed('a fatal signal was delivered to the control process'),
    'service start-limit-hit': `${failed('start of the service was attempted too often')}To force a start use "systemctl reset-failed ${unit}"\nfollowed by "systemctl start ${unit}" again.\n`,
    'service timeout': failed('a timeout was exceeded'),
  };
  const isServiceFailure = result === 'failed' && unit.endsWith('.service');
  return entryOf(messages, isServiceFailure ? `service ${entryOf(machine.units, unit)?.result}` : result) ?? failed();
}
