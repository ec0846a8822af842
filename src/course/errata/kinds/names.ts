import { distance } from 'fastest-levenshtein';
import { nearName } from '../../../analysis/diagnosis/near-names';
import { listedNodes, shortName } from '../../../analysis/facts/clusters';
import { entryOf } from '../../../kernel/records';
import { peekInode, readFileIfThere } from '../../../machine/files';
import { ownersOf } from '../../../machine/packages/unsimulated/owners';
import type { Machine } from '../../../world/machine';
import type { Attempt, Recognisers } from './attempt';

const UNKNOWN_NODE = /appear to exist|No such device|Unable to authenticate|not known to pcs/;

const programsOn = (machine: Machine): string[] =>
  ['/usr/bin', '/usr/sbin'].flatMap((path) => {
    const directory = peekInode(machine, path);
    return directory?.kind === 'directory' ? Object.keys(directory.entries) : [];
  });

const quotedIn = (text = ''): string[] => [...text.matchAll(/'([^']+)'/g)].map(([, name = '']) => name);

/** What a name begins with: `db` for `db_vip` and `db-fs`. */
const stemOf = (id: string) => id.replace(/[-_].*/, '');

function nodeNames({ cib, machine }: Attempt): string[] {
  const members = cib ? listedNodes(cib).map(({ name }) => name) : [];
  const authenticated = readFileIfThere(machine, '/var/lib/pcsd/known-hosts')?.match(/[\w.-]+(?=": *\{)/g) ?? [];
  return [...members, ...authenticated.filter((host) => !members.map(shortName).includes(shortName(host)))];
}

export const NAMES = {
  async 'program-name'(attempt) {
    // A short name is one letter away from too many others.
    const missing =
      attempt.printed(/: ([\w.-]{7,}): command not found/) ??
      attempt.printed(/Agent 'stonith:([\w.-]+)' is not installed/);
    if (!missing || attempt.output.includes('not simulated')) return;

    // The agent that is meant need not be installed yet.
    const [, agent] = /^(fence_\w+)-/.exec(missing) ?? [];
    if (agent && ownersOf(agent).length > 0) return attempt.renaming((name) => (name === missing ? agent : undefined));

    const near = programsOn(attempt.machine).filter((name) => distance(name, missing) === 1);
    if (new Set(near).size !== 1 || (await attempt.succeeds(`dnf --enablerepo='*' provides '*/${missing}'`))) return;

    return attempt.renaming((name) => (name === missing ? near[0] : undefined));
  },

  'short-node-name'(attempt) {
    if (!attempt.ran(/^(pcs|stonith_admin|crm_\w+) /)) return;

    const complaints = attempt.output.split('\n').filter((line) => UNKNOWN_NODE.test(line));
    const refused = new Set(complaints.join(' ').match(/[\w.-]+/g));
    const nodes = nodeNames(attempt);
    return attempt.renaming((name) =>
      refused.has(name) && !nodes.includes(name) ? nodes.find((node) => shortName(node) === name) : undefined,
    );
  },

  'node-exists'(attempt) {
    const node = attempt.printed(/Node name '(.+?)' is already used by existing nodes/);
    return node ? { subjects: [node], fix: 'pcs status nodes' } : undefined;
  },

  'resource-name'(attempt) {
    const missing = attempt.printed(/Resource '(.+?)' does not exist/);
    if (!missing) return;

    const ids = attempt.primitives.flatMap(({ id, parents }) => [id, ...parents]);
    const folded = (name: string) => name.toLowerCase().replaceAll('_', '-');
    const meant = (name: string) => (ids.includes(name) ? name : ids.find((id) => folded(id) === folded(name)));
    if (meant(missing)) return attempt.renaming(meant);

    // Without others of its family, the line may be right and merely early.
    const relatives = new Set(ids.filter((id) => stemOf(id) === stemOf(missing)));
    if (stemOf(missing) === missing || relatives.size < 2) return;

    return { subjects: [missing], fix: 'pcs resource status' };
  },

  'duplicate-id'(attempt) {
    const [, id, agent = '', rest = ''] = attempt.typed(/^pcs (?:resource|stonith) create (\S+) (\S+)(.*)/);
    const existing = attempt.primitives.find((primitive) => primitive.id === id);
    if (!existing || !attempt.output.includes(`'${id}' already exists`)) return;

    // Typing a right line twice is no mistake of the line.
    const { class: standard, type, parents, parameters } = existing;
    const group = /[ -]group[ =](\S+)/.exec(rest)?.[1];
    const isSameAgent =
      agent.toLowerCase().endsWith(type.toLowerCase()) && (!agent.includes(':') || agent.startsWith(standard));
    const hasSameValues = [...rest.matchAll(/ (\w+)=([^\s$]+)/g)].every(
      ([, name = '', value = '']) => entryOf(parameters, name)?.startsWith(value) ?? true,
    );
    if (isSameAgent && hasSameValues && (!group || parents.includes(group))) return;

    return { subjects: [existing.id] };
  },

  'parameter-name'(attempt) {
    const subjects = quotedIn(attempt.printed(/invalid (?:resource|stonith) options?:? ('.+?'), allowed/));
    const [, section, agent] = attempt.typed(/^pcs (resource|stonith) create \S+ ([\w:.-]+)/);
    if (subjects.length === 0) return;

    // A parameter with a similar name may mean something else, so none is proposed.
    return { subjects, fix: agent && `pcs ${section} describe ${agent}` };
  },

  'role-name'(attempt) {
    const { output } = attempt;
    const isRefused = (name: string) =>
      output.includes(`'${name}' is not a valid role`) || output.includes(`invalid role value '${name}'`);
    return attempt.renaming((name) =>
      isRefused(name) ? nearName(name, ['Promoted', 'Unpromoted', 'Started', 'Stopped']) : undefined,
    );
  },
} satisfies Recognisers;
