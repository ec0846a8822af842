/** Supplies what an exercise takes for granted. A thing is supplied on the machines that need it, unless the exercise sees to it there. */
import { SITE_SYSTEMS } from '../../lab/worlds/site/systems';
import type { Language } from '../../text/translated';
import { promptsFor } from '../script-text';
import { firewallPrerequisites, keyPrerequisites } from './access';
import { clusterPrerequisites, pcsdPrerequisites } from './cluster';
import { debianPrerequisites, inSystemWords } from './debian';
import { freshMachines } from './fresh-machines';
import { packagePrerequisites } from './packages';
import type { Prerequisite, Setting } from './prerequisite';
import { webPrerequisites } from './web';

/** In the order in which they are brought about. */
const FINDERS = [
  packagePrerequisites,
  firewallPrerequisites,
  keyPrerequisites,
  pcsdPrerequisites,
  webPrerequisites,
  clusterPrerequisites,
  freshMachines,
];

export async function prerequisitesOf(setting: Setting): Promise<Prerequisite[]> {
  const { system } = setting.site;
  await SITE_SYSTEMS[system].offerPackages();

  const common = FINDERS.flatMap((find) => find(setting)).map((each) => inSystemWords(setting, each));
  return system === 'debian' ? [...debianPrerequisites(setting), ...common] : common;
}

/** The text of before.sh. */
export function setupScript(prerequisites: readonly Prerequisite[], language: Language): string {
  const paragraphs = prerequisites.map(({ text, commands }) => [
    `# ${text[language]}`,
    ...commands.flatMap(([machines, command]) => promptsFor(machines).map((prompt) => `${prompt}# ${command}`)),
  ]);
  return paragraphs.map((lines) => `${lines.join('\n')}\n`).join('\n');
}
