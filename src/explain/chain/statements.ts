/** States the facts in which the student's world differs from one that works. */
import { type Command, nativeIn } from '../../analysis/diagnosis/cause';
import { distinctBy } from '../../analysis/review/rule';
import { groupBy } from '../../kernel/group';
import { describeFact, type Effect, queryOf } from '../../lab/effects';
import { resourceIn, topicOf } from '../../lab/effects/fact';
import { shortened } from '../../lab/grading/quoted-command';
import type { Translated } from '../../text/translated';
import type { World } from '../../world/world';
import { NOTES } from '../card/notes';
import { hasValue } from '../edits/tokens';
import { isDemanded } from '../model/roles';
import { hunksBetween } from '../repair/file-updates';
import { fileIn } from '../work/files';
import type { Inquiry } from './inquiry';

const isBinary = ({ now, was }: Effect): boolean => /[^\P{Cc}\s]|\ufffd/u.test(`${now} ${was.now}`);

/** A file's text says nothing by itself, so it is told by how it differs. */
function statementOf(difference: Effect): Translated {
  const { subject, key, now, was } = difference;
  if (typeof now !== 'string' || typeof was.now !== 'string') return describeFact(difference);

  const path = /^file (.+) content$/.exec(key)?.[1];
  // How long a wrong value lasts is beside the point, if the right one lasts no longer.
  const isUnsaved = difference.boot === false && was.boot === false;
  if (path === undefined) return describeFact(isUnsaved ? { ...difference, boot: undefined } : difference);

  if (isBinary(difference)) return NOTES.wrongFile(path);

  const [hunk, another] = hunksBetween(now, was.now);
  const [line, second] = hunk?.old.filter((each) => /^\s*[^#\s]/.test(each)) ?? [];
  // Of several differences, the cure doesn't show which one matters.
  if (another || second) return NOTES.wrongFile(path);
  return line === undefined ? NOTES.lacksLine(subject, path) : NOTES.hasLine(subject, path, shortened(line.trim()));
}

/** Rules, resource sets and the devices of a level are recorded in a notation that no student has typed. */
const isStatable = ({ key, now }: Effect): boolean =>
  !key.startsWith('constraint other ') && !(key.startsWith('node fencing level ') && now);

/** States the first difference, with the student's value, and names the others that it holds for. */
export function factText(differences: readonly Effect[]): Translated | undefined {
  const unique = distinctBy(differences.filter(isStatable), (each) => statementOf(each).en);
  const [alike] = groupBy(
    unique,
    (each) => statementOf({ ...each, subject: resourceIn(each.subject) ? 'resource *' : '*' }).en,
  ).values();
  if (!alike) return undefined;

  const [first] = alike;
  const names = alike.map(({ subject }) => resourceIn(subject) ?? subject).join(', ');
  const { en, ko } = statementOf({ ...first, subject: resourceIn(first.subject) ? `resource ${names}` : names });
  return {
    ko: ko.replace(/^클러스터: /, ''),
    en: en.replace(/^Cluster: the(?=(re)? )/, 'The').replace(/^Cluster: /, ''),
  };
}

function isMentioned(inquiry: Inquiry, path: string): boolean {
  const { lab, lines, start } = inquiry.work;
  const texts = [lab.text.en, inquiry.failure.reason.en, ...lines.map(({ command }) => command)];
  const wasThere = lab.machines.some((machine) => fileIn(start, machine, path) !== undefined);

  return wasThere || isDemanded(lab, path) || texts.some((text) => hasValue(text, path.replace(/.*\//, '')));
}

/** Whether the student only lacks a thing by a name that neither they nor a goal have chosen. */
export function lacksOnlyName(inquiry: Inquiry, { subject, key, now }: Effect): boolean {
  const { lab, lines } = inquiry.work;
  const path = /^(?:file|alert) (\/\S+)/.exec(key)?.[1];
  if (path && now === false) return !isMentioned(inquiry, path);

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

/** The command that shows a difference. None shows that a password or a key is another one. */
export function lookFor(world: World, difference: Effect): Command | undefined {
  const { subject, key, now, was } = difference;
  if ((/^user \S+ password$/.test(key) || isBinary(difference)) && now && was.now) return undefined;

  // These are queried in their files, which don't show that a daemon still has an older value.
  if (/^(initiator|setting) /.test(key) && now !== was.now && difference.boot === was.now) return undefined;

  // To ask for a profile that the machine lacks is an error.
  if (/^profile \S+$/.test(key) && now === false) return { machine: subject, text: 'nmcli connection show' };

  const text = now === was.now ? BOOT_QUERIES.get(topicOf(key)) : undefined;
  const look = text === undefined ? queryOf(world, difference) : { machine: subject, text };
  return look && nativeIn(world, look);
}
