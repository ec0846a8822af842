/** Proves a lab with steps: each part from its checkpoint, which is where the solutions before it end. */
import { catalogue, debianCatalogue } from '../../machine/packages/catalogue';
import { offerDebianPackages } from '../../programs/families';
import { Catalogue } from '../catalogue';
import { namesPackage } from '../expressions/brought-back';
import type { LabFiles } from '../format/files';
import { unknown } from '../format/mistakes';
import { LabError, type Problem } from '../format/problem';
import { type CheckOptions, checkLab } from '../prover/check';
import { DEMANDS, type Demand } from '../prover/demands';
import { type Finding, findingOf, type Proof, ProofLog } from '../prover/finding';
import { STEPS } from './messages';
import type { Part } from './outline';
import { ownPathsOf, partFiles, pathOf } from './part-files';
import { readSteppedLab, type SteppedLab } from './stepped-lab';

interface StepsOptions extends CheckOptions {
  /** The ids of the steps to prove. Default: all. */
  readonly steps?: readonly string[];
  /** Called before a part's findings are reported. */
  readonly onPart?: (part: Part) => void;
}

/** Slides earn nothing, so their goals needn't notice every line. Their text has the commands, so their hints needn't. */
const DEMANDS_ON_SLIDES: readonly Demand[] = ['solution', 'expressions', 'tools'];

const READ = { ko: '실습을 읽을 수 있습니다', en: 'the lab can be read' };

/** A part's `lab.yaml` is generated, and its other files may be another lab's. */
function placeForAuthor(problem: Problem, part: Part, stepped: SteppedLab, files: LabFiles): Problem {
  const [, otherId, name = problem.file] = /^\.\.\/([^/]+)\/(.+)/.exec(problem.file) ?? [];
  const owner = otherId === undefined ? part : stepped.parts.find(({ id }) => id === otherId);
  if (!owner || name === 'before.sh') return { ...problem, file: owner ? name : problem.file };
  if (name === 'lab.yaml') return { ...problem, column: undefined, ...stepped.source.place(pathOf(stepped, owner)) };

  const inStep = `steps/${owner.step}/${owner.kind === 'slides' ? name.replace(/^solution\.|^/, 'slides.') : name}`;
  const taken = owner.practice && `../${owner.practice}/${name}`;
  return { ...problem, file: ownPathsOf(files, owner).get(name) ?? taken ?? inStep };
}

export async function checkSteps(files: LabFiles, options: StepsOptions): Promise<Proof> {
  const log = new ProofLog(options);
  try {
    await proveParts(files, options, log);
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
    for (const problem of error.problems) log.add(findingOf('read', READ, [problem]));
  }
  return log.proofOf(options.id ?? '');
}

/** A misspelt package would leave its guard without effect. */
async function unknownPackagesIn({ file, source }: SteppedLab): Promise<Problem[]> {
  await offerDebianPackages();
  const isUnknown = (name: string) => namesPackage(name) && !catalogue.has(name) && !debianCatalogue.has(name);

  return file.steps.flatMap(({ exercise }, step) =>
    (exercise?.rebuilds ?? []).flatMap((name, at) =>
      isUnknown(name) ? source.problem(['steps', step, 'exercise', 'rebuilds', at], STEPS.noPackage(name)) : [],
    ),
  );
}

async function proveParts(files: LabFiles, options: StepsOptions, log: ProofLog): Promise<void> {
  const stepped = readSteppedLab(files);
  const ids = stepped.file.steps.map(({ id }) => id);
  const strangers = options.steps?.filter((id) => !ids.includes(id)) ?? [];
  const problems = [
    ...strangers.map((id) => stepped.source.problem(['steps'], unknown('value', id, ids))),
    ...(await unknownPackagesIn(stepped)),
  ];
  if (problems.length > 0) throw new LabError(problems);

  const filesOf = new Map<string, LabFiles>();
  for (const part of stepped.parts)
    filesOf.set(part.id, await partFiles(files, part, async (id) => (await options.find(id)).files));

  const own = new Catalogue({
    labs: stepped.parts.map(({ id, title }) => ({ id, title, world: stepped.file.world })),
    read: async (id) => filesOf.get(id) as LabFiles,
  });
  const find = (id: string) => (own.has(id) ? own.lab(id) : options.find(id));

  for (const part of stepped.parts.filter(({ step }) => options.steps?.includes(step) ?? true)) {
    options.onPart?.(part);
    const placed = (finding: Finding): Finding => ({
      ...finding,
      demand: `${part.step}, ${part.kind}: ${finding.demand}`,
      problems: finding.problems.map((problem) => placeForAuthor(problem, part, stepped, files)),
    });
    const wanted = options.only ?? DEMANDS;

    const { mutants } = await checkLab(filesOf.get(part.id) as LabFiles, {
      ...options,
      id: part.id,
      find,
      only: part.kind === 'slides' ? wanted.filter((demand) => DEMANDS_ON_SLIDES.includes(demand)) : wanted,
      report: (finding) => log.add(placed(finding)),
      warn: (finding) => log.advise(placed(finding)),
    });
    log.countMutants(mutants.tried, mutants.of);
  }
}
