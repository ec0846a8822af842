import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { expect, test } from 'vitest';
import { loadChapter } from '../../../src/course/chapters';
import { ENTRIES, PARTS } from '../../../src/course/contents';
import { PRACTICE } from '../../../src/course/practice';
import type { Chapter } from '../../../src/course/schema';
import { SHOP_LAB } from '../../../src/course/shop';
import { builtInCauses } from '../../../src/drills/library';
import { builtInKinds } from '../../../src/drills/tasks/library';
import { allCommands } from '../../../src/simulation/families';
import { labIds } from '../../../tools/lab-ids';

/** The course assumes that its readers can use a shell. */
const SHELL_BASICS = new Set('cat cp echo grep ls mkdir mv printf rm sed sleep test touch'.split(' '));

/** The words that name what a program is asked to do. */
const SUBCOMMAND: Readonly<Record<string, RegExp>> = {
  pcs: /^(cluster (node|config)|acl (role|user|permission)|alert recipient|booth ticket|constraint (colocation|ticket)|quorum device|resource (defaults|group|op)|stonith (sbd|level)) \S+|^\S+ \S+/,
  crm: /^\S+ \S+/,
  nmcli: /^\S+ \S+/,
  iscsiadm: /-m \S+/,
  targetcli: /(fileio|block|iscsi\/|luns|acls|portals) \w+|^\w+$/,
  ...Object.fromEntries(
    ['dnf', 'drbdadm', 'hostnamectl', 'systemctl', 'virsh'].map((program) => [program, /(?<=^| )[a-z][\w-]*/]),
  ),
};

/** Whatever may stand before a program's name: a prompt, a keyword, or a program that runs another. */
const PREFIX = /^(\s|\\|\S+# |do |then |sshpass -p \S+ |ssh (-o \S+ )*\S+ )*/;

const programs = new Set(Object.keys((await allCommands()).programs));

/** The programs and subcommands in shell text, including quoted commands for `ssh`. */
function commandsIn(script: string): string[] {
  const segments = script.replace(/^# .*/gm, '').split(/[;|&\n()'"]/);
  return segments.flatMap((segment) => {
    const wrappers = segment.match(/\b(sshpass|ssh) /g)?.map((word) => word.trim()) ?? [];
    const [path = '', ...rest] = segment.replace(PREFIX, '').trim().split(/\s+/);
    const program = basename(path);
    if (!programs.has(program) || SHELL_BASICS.has(program)) return wrappers;
    const subcommand = SUBCOMMAND[program]?.exec(rest.join(' '))?.[0];
    return [...wrappers, subcommand ? `${program} ${subcommand}` : program];
  });
}

/** A chapter teaches the commands that it has the reader type, and those that its prose explains. */
function taughtBy({ text }: Chapter): string[] {
  return text.flatMap((block) => {
    if ('type' in block) return commandsIn(block.type);
    if ('show' in block) return commandsIn(block.show);
    return 'en' in block
      ? commandsIn(
          block.en
            .match(/`[^`]+`/g)
            ?.join('\n')
            .replaceAll('`', '') ?? '',
        )
      : [];
  });
}

const taught = await Promise.all(ENTRIES.map(async ({ id }) => taughtBy(await loadChapter(id))));
const labs = ENTRIES.flatMap(({ labs }, chapter) => labs.map((lab) => ({ lab, chapter })));
const shopChapters = PARTS.flatMap(({ chapters, disasters }) => (disasters.length > 0 ? chapters : []));
const shop = { lab: SHOP_LAB, chapter: ENTRIES.findLastIndex((entry) => shopChapters.includes(entry)) };

test('commands are found in loops, in quotes and behind ssh', () => {
  expect(commandsIn("node1# for n in a b; do ssh $n 'dnf -y install pcs && pcs cluster node add x'; done")).toEqual([
    'ssh',
    'dnf install',
    'pcs cluster node add',
  ]);
});

test('every lab belongs to one chapter, but the shop, which runs through the course', () => {
  expect([...labs.map(({ lab }) => lab), SHOP_LAB].sort()).toEqual(labIds());
});

test.each([...labs, shop])('the commands that solve $lab are taught before it', ({ lab, chapter }) => {
  const known = new Set(taught.slice(0, chapter + 1).flat());
  const needed = new Set(commandsIn(readFileSync(`labs/${lab}/solution.sh`, 'utf8')));
  expect(needed.size).toBeGreaterThan(0);
  expect([...needed].filter((command) => !known.has(command))).toEqual([]);
});

const tickets = PARTS.flatMap(({ ticket }, at) =>
  ticket.map((cause) => ({ cause, before: PARTS.slice(0, at + 1).flatMap(({ chapters }) => chapters) })),
);

test('every part of the course ends in a ticket, and no cause serves two of them', () => {
  const causes = PARTS.flatMap(({ ticket }) => ticket);
  expect(PARTS.filter(({ ticket }) => ticket.length === 0)).toEqual([]);
  expect(new Set(causes).size).toBe(causes.length);
});

test.each(tickets)('the commands that solve the ticket $cause are taught before it', ({ cause, before }) => {
  const known = new Set(before.flatMap((entry) => taught[ENTRIES.indexOf(entry)] ?? []));
  const cure = builtInCauses().find(({ id }) => id === cause)?.cure ?? [];
  expect(cure.length).toBeGreaterThan(0);
  expect(cure.flatMap(({ type }) => commandsIn(type)).filter((command) => !known.has(command))).toEqual([]);
});

function solutionOf({ form, id, requirement }: (typeof PRACTICE)[number]): string[] {
  if (form === 'drill')
    return builtInCauses().flatMap((cause) => (cause.id === id ? cause.cure.map(({ type }) => type) : []));

  const kind = builtInKinds().find((each) => each.id === id) ?? expect.unreachable();
  const asked = kind.requirements.filter((each) => each.id === (requirement ?? each.id));

  return [kind, ...asked]
    .flatMap(({ prepare = '', solutions = [] }) => [prepare, ...solutions.slice(0, 1)])
    .map((script) => script.replace(/.*# Precaution.*/g, ''));
}

// Other drills return only to a learner who has chosen them.
const offered = PRACTICE.filter(({ form, isOnPath }) => form === 'task' || isOnPath);

test.each(offered)('the commands that solve the $form $id are taught by the end of its lesson', (practice) => {
  const known = new Set(taught.slice(0, ENTRIES.indexOf(practice.lesson) + 1).flat());
  const solution = solutionOf(practice).join('\n');

  expect(solution).toMatch(/\w# /);
  expect(commandsIn(solution).filter((command) => !known.has(command))).toEqual([]);
});
