import type { Process } from '../../../shell/process';
import type { LoginRecord } from '../../../world/machine';

export function openLogins(process: Process): LoginRecord[] {
  return process.machine.logins.filter((login) => login.until === null);
}
