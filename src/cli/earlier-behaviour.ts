/** Tells on standard error what a saved world keeps of an earlier release. */
import { unpackWorld } from '../engine/persistence/world-file';
import { entryOf } from '../kernel/records';
import { bytesOf, type LabFiles } from '../lab/format/files';
import { gradingDefinition } from '../lab/format/revision';
import { keptBehaviours } from '../simulation/migration/kept-behaviours';
import { parseWorld } from '../simulation/saved-world';
import type { Catalog, Language } from '../text/translated';
import type { World } from '../world/world';

const en = {
  keeps: (file: string) => `${file} keeps behaviour of an earlier release:`,
  addFlag: 'Add --current-behaviour to run it like a new world.',
  saveAgain: 'To drop it, save the file again with quorate run --current-behaviour --save.',
};

const ko: typeof en = {
  keeps: (file) => `${file}에는 이전 릴리스의 동작이 남아 있습니다.`,
  addFlag: '현재 동작을 사용하려면 --current-behaviour 옵션을 추가하십시오.',
  saveAgain: '현재 동작을 사용하려면 quorate run --current-behaviour --save 명령으로 파일을 다시 저장하십시오.',
};

const messages: Catalog<typeof en> = { en, ko };

function report(file: string, world: World, language: Language, advice: 'addFlag' | 'saveAgain'): void {
  const kept = keptBehaviours(world).map(({ text }) => `- ${text[language]}`);
  if (kept.length === 0) return;

  const t = messages[language];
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
