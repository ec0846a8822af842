import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { Router } from '../../src/programs/cluster/pcs/router';
import { loadSection, sectionNames } from '../../src/programs/cluster/pcs/sections';
import { commands as dnfCommands } from '../../src/programs/system/packages/dnf';
import { chronyVerbs } from '../../src/programs/system/systemd/chronyc';
import { hostVerbs } from '../../src/programs/system/systemd/hostnamectl';
import { localeVerbs } from '../../src/programs/system/systemd/localectl';
import { loginVerbs } from '../../src/programs/system/systemd/loginctl';
import { verbs as systemctlVerbs } from '../../src/programs/system/systemd/systemctl';
import { timeVerbs } from '../../src/programs/system/systemd/timedatectl';
import { commands as virshCommands } from '../../src/programs/virt/hypervisor/virsh/commands';
import { exampleFiles } from './files';

const MIGRATIONS = 'test/recordings/migration/scenarios';

const inTranscripts = exampleFiles().flatMap(({ transcript }) =>
  transcript.examples.flatMap(({ steps }) => steps.map((step) => step.command)),
);

// The verbs of migration need two hypervisors, and are compared with recordings of those.
const inMigrations = readdirSync(MIGRATIONS).map((name) => readFileSync(`${MIGRATIONS}/${name}`, 'utf8'));

/** virsh takes several commands in one quoted argument. */
const inVirshLists = inMigrations.flatMap((scenario) =>
  [...scenario.matchAll(/\bvirsh "([^"]+)"/g)].flatMap(([, list = '']) =>
    list.split('; ').map((command) => `virsh ${command}`),
  ),
);
const typed = [...inTranscripts, ...inMigrations, ...inVirshLists];

/** Whether a command line names that verb; options may stand before it, each with a value or without. */
function isTyped(program: string, verb: string, end = ''): boolean {
  const form = new RegExp(`\\b${program} (-\\S+ (\\S+ )?)*${verb}(?![\\w-])${end}`, 'm');
  return typed.some((command) => form.test(command));
}

/** The verbs of pcs below some words that no example types. One that runs when no word follows may go without its name. */
function missingBelow(words: string, router: Router): string[] {
  return Object.entries(router.commands).flatMap(([word, next]) => {
    const verb = `${words} ${word}`;
    if ('commands' in next) return missingBelow(verb, next);
    const shown = isTyped('pcs', verb) || (router.otherwise === word && isTyped('pcs', words, ' *(-.*|[|;>].*)?$'));
    return shown ? [] : [verb];
  });
}

describe('each verb has an example', () => {
  it('of pcs', async () => {
    const missing = sectionNames.map(async (name) => missingBelow(name, (await loadSection(name))!));
    expect((await Promise.all(missing)).flat()).toEqual([]);
  });

  it.each(
    Object.entries({
      virsh: virshCommands,
      systemctl: systemctlVerbs,
      hostnamectl: hostVerbs,
      localectl: localeVerbs,
      timedatectl: timeVerbs,
      loginctl: loginVerbs,
      chronyc: chronyVerbs,
      dnf: dnfCommands,
    }),
  )('of %s', (program, verbs) => {
    expect(Object.keys(verbs).filter((verb) => !isTyped(program, verb))).toEqual([]);
  });
});
