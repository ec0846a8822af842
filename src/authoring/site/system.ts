import type { SystemName } from '../../lab/format/site/schema';
import type { Source } from './source';

const DEBIAN_COMMAND = /\b(apt(-get)?|dpkg|a2(en|dis)\w+|update-rc\.d|ufw) |\bapache2\b/;
const CENTOS_COMMAND = /\b(dnf|yum) /;

/** The distribution that an exercise was written on, unless that is the default. */
export function systemOf({ entries }: Source): SystemName | undefined {
  const uses = (pattern: RegExp) => entries.some(({ command }) => pattern.test(command));
  return uses(DEBIAN_COMMAND) && !uses(CENTOS_COMMAND) ? 'debian' : undefined;
}
