import { existsSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { Plugin } from 'vite';
import { parse } from 'yaml';
import { enforcesLabels } from '../../src/lab/format/reading/old-defaults.ts';
import { type Outlined, partsOf } from '../../src/lab/steps/outline.ts';
import { listFiles } from '../folders.ts';
import { readText } from './content-files.mjs';

const INDEX = 'virtual:labs';
const ONE = 'virtual:lab/';

type Title = { ko: string; en: string };

interface Disaster {
  id: string;
  title: Title;
}

interface Summary {
  id: string;
  exercise?: string;
  title: Title;
  duration?: number;
  difficulty?: 'beginner' | 'intermediate' | 'advanced';
  subject?: 'cluster' | 'storage' | 'hypervisor';
  world: string;
  /** It begins in a world of its own: another lab's end, or after its `before.sh`. */
  prepared: boolean;
  enforcesLabels?: boolean;
  tools?: 'course' | 'current';
  disasters?: Disaster[];
}

type LabYaml = Summary & {
  format?: number;
  goals: { checks?: object[] }[];
  staged?: boolean;
  promises?: Disaster[];
  steps?: Outlined['steps'];
};

/** The labs' folders as modules: `virtual:labs` lists them, and reads each from a chunk of its own. */
export function labs(folder = 'labs'): Plugin {
  return {
    name: 'quorate-labs',
    resolveId: { filter: { id: new RegExp(`^(${INDEX}$|${ONE})`) }, handler: (id) => `\0${id}` },
    load: {
      filter: { id: /^\0virtual:/ },
      handler(id) {
        if (id === `\0${INDEX}`) return indexModule(cards(folder), steppedLabs(folder));
        if (!id.startsWith(`\0${ONE}`)) return undefined;
        const files = readFolder(join(folder, id.slice(ONE.length + 1)));
        for (const name of Object.keys(files))
          this.addWatchFile(join(process.cwd(), folder, id.slice(ONE.length + 1), name));
        return `export default ${JSON.stringify(files)}`;
      },
    },
  };
}

const parsed = new Map<string, Summary>();

/** A build asks for the summaries several times, and parsing every lab.yaml takes half a second. */
function parseOnce(yaml: string): LabYaml {
  if (!parsed.has(yaml)) parsed.set(yaml, parse(yaml));
  return parsed.get(yaml) as LabYaml;
}

function labFiles(folder: string): LabYaml[] {
  if (!existsSync(folder)) return [];
  return readdirSync(folder)
    .filter((name) => statSync(join(folder, name)).isDirectory())
    .map((name) => parseOnce(readText(join(folder, name, 'lab.yaml'))));
}

/** The labs with steps, which `summaries` leaves out. */
export const steppedLabs = (folder: string): (LabYaml & Outlined)[] =>
  labFiles(folder).flatMap(({ steps, ...lab }) => (steps ? { ...lab, steps } : []));

/** What the engine knows of each part of those before it reads it. */
export const partCards = (lab: LabYaml & Outlined) =>
  partsOf(lab).map((part) => ({
    id: part.id,
    title: part.title,
    world: lab.world,
    prepared: true,
    tools: lab.tools,
    part,
  }));

/** Name, title and place of every lab, in the order of the course's exercises; labs of no exercise come last. */
export function summaries(folder: string): Summary[] {
  const found = labFiles(folder)
    .filter(({ steps }) => !steps)
    .map(({ id, exercise, title, duration, difficulty, world, goals, ...rest }) => {
      const prepared =
        ['after', 'topology', 'variables', 'files', 'faults', 'minutes', 'locked', 'tools'].some(
          (field) => field in rest,
        ) ||
        goals.some((goal) => 'neverStops' in goal || goal.checks?.some((check) => 'always' in check)) ||
        existsSync(join(folder, id, 'before.sh'));
      const titles = typeof title === 'string' ? { ko: title, en: title } : title;
      return {
        id,
        exercise,
        title: titles,
        duration,
        difficulty,
        subject: rest.subject,
        world,
        prepared,
        enforcesLabels: enforcesLabels(rest),
        tools: rest.tools,
        disasters: rest.staged ? rest.promises?.map(({ id, title }) => ({ id, title })) : undefined,
      };
    });
  // A letter behind `ex01` and its like: languages sort marks before letters.
  const place = (lab: Summary) => lab.exercise ?? 'z';
  return found.sort((a, b) => place(a).localeCompare(place(b)) || a.id.localeCompare(b.id));
}

/** What the engine knows of each lab before it reads it. */
export const cards = (folder: string): Summary[] => summaries(folder).map(({ exercise: _exercise, ...card }) => card);

/** The name of the prebuilt world that a lab starts in. */
export const worldNameOf = ({ id, world, prepared }: Summary): string => (prepared ? `lab/${id}` : world);

function indexModule(found: readonly Summary[], stepped: readonly (LabYaml & Outlined)[]): string {
  const loaders = [...found, ...stepped].map(
    ({ id }) => `${JSON.stringify(id)}: () => import(${JSON.stringify(ONE + id)})`,
  );
  return `export const labs = ${JSON.stringify(found)};
export const steppedLabs = ${JSON.stringify(stepped.map(({ id, title }) => ({ id, title })))};
export const parts = ${JSON.stringify(stepped.flatMap(partCards))};
const loaders = { ${loaders.join(', ')} };
export const read = async (id) => {
  if (!Object.hasOwn(loaders, id)) throw new Error('no lab "' + id + '"');
  return (await loaders[id]()).default;
};`;
}

/** Every file below a folder by its path there. */
export const readFolder = (folder: string): Record<string, string> =>
  Object.fromEntries(listFiles(folder).map((path) => [path, readText(join(folder, path))]));
