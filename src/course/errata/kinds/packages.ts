import { entryOf } from '../../../kernel/records';
import { knownPackage } from '../../../machine/packages/install';
import { ownersOf } from '../../../machine/packages/unsimulated/owners';
import { nearest } from '../../../text/nearest';
import type { Recognisers } from './attempt';

const DISABLED_REPOSITORIES = ['highavailability', 'resilientstorage', 'crb'];

const FORMER_NAMES = new Map([
  ['ha', 'highavailability'],
  ['powertools', 'crb'],
]);

/** In a loop or behind ssh, dnf's question is easily missed. */
const confirmed = (line: string) => (/ -y\b/.test(line) ? line : line.replace(' install ', ' -y install '));

export const PACKAGES = {
  'repository-name'(attempt) {
    const unknown = attempt.printed(/Unknown repo: '(.+?)'/);
    if (!unknown) return;

    const meant = FORMER_NAMES.get(unknown.toLowerCase()) ?? nearest(unknown, DISABLED_REPOSITORIES);
    if (!meant || meant === unknown) return;

    // firewalld's service on the same line really is high-availability.
    const fix = attempt.line.replace(
      /(--(?:enablerepo|repoid|repo)[= ]+)(\S+)/g,
      (_, option: string, names: string) => option + names.replace(unknown, meant),
    );
    return { subjects: [`${unknown} → ${meant}`], fix: confirmed(fix) };
  },

  'repository-disabled'(attempt) {
    const { line, machine } = attempt;
    const names = attempt.printed(/Unable to find a match: (.+)/)?.split(' ');
    if (!names) return;

    const needed = [...new Set(names.map((name) => knownPackage(machine, name)?.repository ?? ''))];
    if (!needed.every((id) => DISABLED_REPOSITORIES.includes(id) && !line.includes(id))) return;

    return { subjects: names, fix: confirmed(line.replace(/\b(dnf|yum) /g, `$1 --enablerepo=${needed.join(',')} `)) };
  },

  'not-installed-yet'(attempt) {
    const { machine, line } = attempt;
    const name = attempt.printed(/Unit (?:file )?([\w-]+)\.service (?:not found|does not exist)/);
    if (!name || machine.kind !== 'guest' || !attempt.ran(/^systemctl .*\b(start|enable) /)) return;

    const [owner] = ownersOf(`${name}.service`);
    if (!owner || entryOf(machine.packages, owner)) return;

    return { subjects: [owner], fix: `dnf -y install ${owner} && ${line}` };
  },

  'build-dependencies'(attempt) {
    if (!attempt.ran(/\bpip3? install /) || !/install for libvirt-python \.\.\. error/.test(attempt.output)) return;

    const fix = `dnf --enablerepo=crb -y install libvirt-devel python3-devel gcc && ${attempt.line}`;
    return { subjects: ['libvirt-python'], fix };
  },
} satisfies Recognisers;
