/** States the facts in which the student's world differs from one that works. */
import type { Command } from '../../analysis/diagnosis/cause';
import { distinctBy } from '../../analysis/review/rule';
import { groupBy } from '../../kernel/group';
import { describeFact, type Effect, queryOf } from '../../lab/effects';
import { resourceIn, topicOf } from '../../lab/effects/fact';
import { shortened } from '../../lab/grading/quoted-command';
import { joined, type Translated } from '../../text/translated';
import type { World } from '../../world/world';
import { hasValue } from '../edits/tokens';
import { MESSAGES } from '../messages';
import { isDemanded } from '../model/roles';
import { hunksBetween } from '../repair/file-updates';
import type { Inquiry } from './inquiry';
import { CHAIN } from './messages';

const FACTS_MAX = 2;

/** A file's text says nothing by itself, so it is told by how it differs. */
function statementOf(difference: Effect): Translated {
  const { subject, key, now, was } = difference;
  if (typeof now !== 'string' || typeof was.now !== 'string') return describeFact(difference);

  const path = /^file (.+) content$/.exec(key)?.[1];
  // How long a wrong value lasts is beside the point, if the right one lasts no longer.
  const isUnsaved = difference.boot === false && was.boot === false;
  if (path === undefined) return describeFact(isUnsaved ? { ...difference, boot: undefined } : difference);

  const line = hunksBetween(now, was.now)
    .flatMap(({ old }) => old)
    .findLast((each) => each.trim() !== '');
  return line === undefined ? CHAIN.lacksLine(subject, path) : CHAIN.hasLine(subject, path, shortened(line.trim()));
}

/** The first few, each with the student's values and with the others as `was`. What holds on several machines is stated once. */
export function factsText(differences: readonly Effect[]): Translated {
  const unique = distinctBy(differences, (each) => statementOf(each).en);
  const alike = groupBy(
    unique,
    (each) => statementOf({ ...each, subject: resourceIn(each.subject) ? 'resource *' : '*' }).en,
  );
  const sentences = [...alike.values()].slice(0, FACTS_MAX).map(([first, ...others]) => {
    const names = others.map(({ subject }) => resourceIn(subject) ?? subject).join(', ');
    return names === '' ? statementOf(first) : joined(statementOf(first), MESSAGES.sameOn(names));
  });
  return joined(...sentences);
}

/** Whether the student only lacks a thing by a name that neither they nor a goal have chosen. */
export function lacksOnlyName(inquiry: Inquiry, { subject, key, now }: Effect): boolean {
  const { lab, lines } = inquiry.work;
  const name =
    key === 'agent' ? resourceIn(subject) : /^(?:members |role |tag |profile |backstore \w+\/)(\S+)$/.exec(key)?.[1];
  if (now !== false || name === undefined) return false;

  return !isDemanded(lab, name) && !lines.some(({ command }) => hasValue(command, name));
}

/** By topic, where the stored value isn't shown with the running one. */
const BOOT_QUERIES: ReadonlyMap<string, string> = new Map([
  ['address', "grep -r '' /etc/NetworkManager/system-connections"],
  ['backstore', 'cat /etc/target/saveconfig.json'],
  ['firewall', 'firewall-cmd --permanent --list-all'],
  ['hostname', 'cat /etc/hostname'],
  ['mount', 'cat /etc/fstab'],
  ['session', 'iscsiadm -m node -o show'],
  ['sysctl', 'grep -r = /etc/sysctl.conf /etc/sysctl.d'],
  ['target', 'cat /etc/target/saveconfig.json'],
]);

/** The command that shows a difference. None shows that a password is another one. */
export function lookFor(world: World, difference: Effect): Command | undefined {
  const { subject, key, now, was } = difference;
  if (/^user \S+ password$/.test(key) && now && was.now) return undefined;

  // These are queried in their files, which don't show that a daemon still has an older value.
  if (/^(initiator|setting) /.test(key) && now !== was.now && difference.boot === was.now) return undefined;

  const text = now === was.now ? BOOT_QUERIES.get(topicOf(key)) : undefined;
  return text === undefined ? queryOf(world, difference) : { machine: subject, text };
}
