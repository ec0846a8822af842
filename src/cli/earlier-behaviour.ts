/** Tells on standard error what a saved world keeps of an earlier release. */
import { unpackWorld } from '../engine/persistence/world-file';
import { entryOf } from '../kernel/records';
import { bytesOf, type LabFiles } from '../lab/format/files';
import { gradingDefinition } from '../lab/format/revision';
import { keptBehaviours } from '../simulation/migration/kept-behaviours';
import { parseWorld } from '../simulation/saved-world';
import type { Language } from '../text/translated';
import type { World } from '../world/world';
import { earlierMessages } from './earlier-messages';

function report(file: string, world: World, language: Language, advice: 'addFlag' | 'saveAgain'): void {
  const kept = keptBehaviours(world).map(({ text }) => `- ${text[language]}`);
  if (kept.length === 0) return;

  const t = earlierMessages[language];
  for (const line of [t.keeps(file), ...kept, t[advice]]) process.stderr.write(`quorate: ${line}\n`);
}

export function reportSavedWorld(file: string, world: World, language: Language): void {
  report(file, world, language, 'addFlag');
}

/** For a lab without mistakes, which may begin in an exported world. */
export async function reportLabStart(files: LabFiles, language: Language): Promise<void> {
  const { world: file = '', after } = gradingDefinition(files).lab;
  const content = entryOf(files, file);
  if (content === undefined || after !== undefined) return;

  report(file, parseWorld(await unpackWorld(new Uint8Array(bytesOf(content)))), language, 'saveAgain');
}
