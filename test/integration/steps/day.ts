/** A small lab with steps, on a cluster whose group `web` serves 192.168.90.200. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { onTestFinished } from 'vitest';
import { labCatalogue } from '../../../src/cli/labs';
import type { Catalogue } from '../../../src/lab/catalogue';

export const NEW_ADDRESS = 'pcs resource create spare IPaddr2 ip=192.168.90.201 cidr_netmask=24 --wait';

export const DAY_YAML = `id: day
title: A day
world: after-practice-trio
machines: [node1]
steps:
  - id: notes
    title: Notes
    slides:
      goals: [{id: folder, text: The folder exists., succeeds: 'node1# test -d /root/notes'}]
    exercise:
      tolerated: all
      ends: all
      goals: [{id: note, text: The note exists., succeeds: 'node1# test -f /root/notes/today'}]
  - id: address
    title: A second address
    slides:
      goals: [{id: plan, text: The plan exists., succeeds: 'node1# test -f /root/plan'}]
    exercise:
      lab: spare-address
      replace: {192.168.90.200: 192.168.90.201}
      without: [tidy]
`;

const FILES = {
  'day/lab.yaml': DAY_YAML,
  'day/steps/notes/slides.en.md': '# Folders',
  'day/steps/notes/slides.sh': 'node1# mkdir notes\n',
  'day/steps/notes/en.md': '# Write a note',
  'day/steps/notes/solution.sh': 'node1# touch notes/today\n',
  'day/steps/address/slides.en.md': '# Plans',
  'day/steps/address/slides.sh': 'node1# touch plan\n',
  'day/steps/address/en.md': '# Beside the website',
  'day/steps/address/wrong/stops-website.sh': `node1# ${NEW_ADDRESS}; pcs resource disable website --wait\n`,
  'spare-address/lab.yaml': `id: spare-address
title: A spare address
world: after-trio
machines: [node1]
tolerated: all
goals:
  - {id: runs, text: spare has 192.168.90.200., settling: '!idle', checks: [{running: spare ip=192.168.90.200}]}
  - {id: tidy, text: The leftover is gone., succeeds: 'node1# test ! -e /root/leftover'}
`,
  'spare-address/before.sh': 'node1# touch leftover\n',
  'spare-address/en.md': '# Guided\n\n```sh node1\npcs status\n```',
  'spare-address/challenge.en.md': '# On an idle cluster\n\n## What to do\n\nProvide 192.168.90.200.',
  'spare-address/solution.sh': `node1# ${NEW_ADDRESS.replace('.201', '.200')}\n`,
};

/** A folder of labs with `day`, and the lab that its second exercise is taken from. */
export function dayCatalogue(changed: Readonly<Record<string, string>> = {}): Catalogue {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-steps-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));

  for (const [path, text] of Object.entries({ ...FILES, ...changed })) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  return labCatalogue(folder);
}
