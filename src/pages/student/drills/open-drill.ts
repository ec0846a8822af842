import { fragmentOf } from '../../../drills/address';
import type { Difficulty, Topic } from '../../../drills/topics';
import { toolsParameter } from '../../../kernel/tool-set';
import { LabError } from '../../../lab/format/problem';
import type { ToolSetName } from '../../../world/tool-set';
import { importLab } from '../lab/import-lab';
import { showWorkspace } from '../pages';
import { askDrill } from './ask';
import { useAttempts } from './attempts';
import { showTicket } from './early-ticket';

export interface Choice {
  readonly topic?: Topic;
  readonly difficulty: Difficulty;
}

/** The causes of so many drills aren't drawn again. */
const RECENT_DRILLS = 8;
const SEEDS = 1_000_000;

export const newSeed = (): number => Math.floor(Math.random() * SEEDS);

export async function openDrawn(code: () => Promise<string>, student?: string): Promise<void> {
  const files = async () => {
    const answer = await askDrill('files', await code(), student);
    if (!answer.files) throw new LabError(answer.problems);
    showTicket(answer.ticket);
    return answer.files;
  };
  if (await importLab(files, student)) showWorkspace();
}

export const openCode = (code: string, student?: string): Promise<void> => openDrawn(async () => code, student);

function draw(choice: Choice): Promise<string> {
  const recent = useAttempts.getState().attempts.slice(-RECENT_DRILLS);
  const avoid = recent.flatMap(({ causes }) => causes.map(({ id }) => id));
  return askDrill('draw', { ...choice, seed: newSeed() }, avoid);
}

let prepared: (Choice & { readonly code: Promise<string> }) | undefined;

const preparedCode = ({ topic, difficulty }: Choice) =>
  prepared?.difficulty === difficulty && prepared.topic === topic ? prepared.code : undefined;

/** Has the engine build the drill that `openNewDrill` will open for this choice. */
export async function prepareNewDrill(choice: Choice): Promise<void> {
  if (preparedCode(choice)) return;
  prepared = { ...choice, code: draw(choice) };
  await askDrill('prepare', await prepared.code);
}

export function openNewDrill(choice: Choice): Promise<void> {
  const code = preparedCode(choice);
  prepared = undefined;
  return openDrawn(() => code ?? draw(choice));
}

/** Opens a drill with the one of `causes` that the student had longest ago. */
export function openDrillAmong(causes: readonly string[], difficulty: Difficulty): Promise<void> {
  const had = useAttempts.getState().attempts.flatMap((attempt) => attempt.causes.map(({ id }) => id));
  const [cause] = causes.toSorted((a, b) => had.lastIndexOf(a) - had.lastIndexOf(b));
  return openDrawn(() => askDrill('draw', { cause, difficulty, seed: newSeed() }, []));
}

export const linkTo = (code: string, tools: ToolSetName, page = location.pathname): string =>
  `${new URL(page, location.href).href}${fragmentOf(code)}${toolsParameter(tools)}`;

export const newSetCode = (choice: Choice): Promise<string> => askDrill('drawSet', { ...choice, seed: newSeed() });
