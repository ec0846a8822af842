import type { Difficulty, Topic } from '../../../drills/topics';
import { toolsParameter } from '../../../kernel/tool-set';
import { LabError } from '../../../lab/format/problem';
import type { ToolSetName } from '../../../world/tool-set';
import { importLab } from '../lab/import-lab';
import { showWorkspace } from '../pages';
import { askDrill } from './ask';
import { useAttempts } from './attempts';

export interface Choice {
  readonly topic?: Topic;
  readonly difficulty: Difficulty;
}

/** The causes of so many drills aren't drawn again. */
const RECENT_DRILLS = 8;
const SEEDS = 1_000_000;

const newSeed = () => Math.floor(Math.random() * SEEDS);

async function open(code: () => Promise<string>, student?: string): Promise<void> {
  const files = async () => {
    const answer = await askDrill('files', await code());
    if (!answer.files) throw new LabError(answer.problems);
    return answer.files;
  };
  if (await importLab(files, student)) showWorkspace();
}

export const openCode = (code: string, student?: string): Promise<void> => open(async () => code, student);

export function openNewDrill(choice: Choice): Promise<void> {
  const recent = useAttempts.getState().attempts.slice(-RECENT_DRILLS);
  const avoid = recent.flatMap(({ causes }) => causes.map(({ id }) => id));
  return open(() => askDrill('draw', { ...choice, seed: newSeed() }, avoid));
}

export const linkTo = (code: string, tools: ToolSetName, page = location.pathname): string =>
  `${new URL(page, location.href).href}#drill=${code}${toolsParameter(tools)}`;

export const newSetCode = (choice: Choice): Promise<string> => askDrill('drawSet', { ...choice, seed: newSeed() });
