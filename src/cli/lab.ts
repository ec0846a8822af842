import { exerciseWarnings } from '../authoring/explicit/open-questions';
import { findsSlip } from '../explain/slip/in-script';
import type { Catalogue } from '../lab/catalogue';
import { LabError, problemText } from '../lab/format/problem';
import { studentSeed } from '../lab/format/variables';
import { attemptsToReview } from '../lab/prover/attempts';
import { checkLab } from '../lab/prover/check';
import { DEMANDS, type Demand } from '../lab/prover/demands';
import type { Finding, Proof } from '../lab/prover/finding';
import { checkSteps } from '../lab/steps/check-steps';
import { hasSteps, type Part } from '../lab/steps/outline';
import type { Language } from '../text/translated';
import { parseArguments } from './arguments';
import { CliError } from './cli-error';
import { evidenceLines } from './evidence-lines';
import { newLab, packLab, serveLab } from './lab-author';
import { labMessages } from './lab-messages';
import { labCatalogue } from './labs';
import { LANGUAGE, languageOf } from './language-option';
import { locate } from './locate-lab';
import { chosenTools, TOOLS_OPTION } from './tools-option';
import { expandWildcards } from './wildcards';

/** `quorate lab`. */
export async function labCommand(args: readonly string[]): Promise<number> {
  const [verb, ...rest] = args;
  try {
    if (verb === 'new') return newLab(rest);
    if (verb === 'import') return await (await import('./lab-import')).importLab(rest);
    if (verb === 'explain') return await (await import('./lab-explain')).explainLab(rest);
    if (verb === 'changes') return await (await import('./lab-changes')).listChanges(rest);
    if (verb === 'pack') return await packLab(rest);
    if (verb === 'serve') return await serveLab(rest);
    return await listOrCheck(args);
  } catch (error) {
    // A system error about a path that the user gave.
    if (error instanceof Error && 'syscall' in error) throw new CliError(error.message);
    throw error;
  }
}

async function listOrCheck(args: readonly string[]): Promise<number> {
  const { values, positionals } = parseArguments(args, {
    json: { type: 'boolean', default: false },
    strict: { type: 'boolean', default: false },
    'all-mutants': { type: 'boolean', default: false },
    only: { type: 'string', multiple: true },
    step: { type: 'string', multiple: true },
    labs: { type: 'string' },
    student: { type: 'string' },
    ...TOOLS_OPTION,
    ...LANGUAGE,
  });
  const [action, ...names] = positionals;
  const catalogue = labCatalogue(values.labs);
  if (action === 'list' && names.length === 0) {
    for (const lab of catalogue.labs) {
      process.stdout.write(
        values.json ? `${JSON.stringify(lab)}\n` : `${lab.id.padEnd(20)} ${lab.title.en} · ${lab.title.ko}\n`,
      );
      // A lab.yaml that can't be read has no title.
      if (lab.title.en === lab.id) await reportProblems(catalogue, lab.id);
    }
    return 0;
  }
  if (action !== 'check')
    throw new CliError('lab takes list, check, explain, changes, new, import, pack or serve; see quorate lab --help');
  const language = languageOf(values.language);
  const seed = values.student === undefined ? 1 : studentSeed(values.student);
  const tools = chosenTools(values);
  const only = values.only && demandsOf(values.only);
  const everyLab = () => [...catalogue.labs, ...catalogue.steppedLabs].map(({ id }) => id);
  const wanted = (names.length > 0 ? expandWildcards(names) : everyLab()).map((name) =>
    locate(name, catalogue, values.labs),
  );
  if (wanted.length === 0)
    throw new CliError(`no folder in ${values.labs} has a lab.yaml; one lab is checked by: quorate lab check FOLDER`);
  let good = true;
  for (const { name, id, read, find } of wanted) {
    const printer = (label: string) =>
      values.json ? undefined : (finding: Finding) => process.stdout.write(findingText(finding, label, language));
    const files = read();
    const isStepped = hasSteps(
      await files.then(
        (read) => read['lab.yaml'],
        () => '',
      ),
    );
    const options = {
      id,
      seed,
      find,
      findsSlip,
      findQuestions: exerciseWarnings,
      tools,
      strict: values.strict,
      only,
      allMutants: values['all-mutants'],
      report: printer('FAIL'),
      warn: printer('warn'),
    };
    const onPart = ({ step, kind }: Part) => values.json || process.stdout.write(`${step}: ${kind}\n`);
    const proof = isStepped
      ? await checkSteps(await files, { ...options, steps: values.step?.flatMap((list) => list.split(',')), onPart })
      : await checkLab(files, options);
    if (!values.json && proof.mutants.of > 0)
      process.stdout.write(attemptsText(proof, language) + mutantsText(proof.mutants, language));
    good = proof.holds && good;
    const verdict = labMessages[language][proof.holds ? 'proved' : 'notProved'];
    const used = proof.tools;
    const steps = isStepped && values.step ? ` (--step ${values.step.join()})` : '';
    const scope = steps + (only ? ` (--only ${only.join()})` : '') + (used ? ` (tools: ${used})` : '');
    process.stdout.write(
      values.json ? `${JSON.stringify({ ...proof, lab: name, only })}\n` : `${name}: ${verdict}${scope}\n`,
    );
  }
  return good ? 0 : 1;
}

async function reportProblems(catalogue: Catalogue, id: string): Promise<void> {
  try {
    await catalogue.load(id);
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
    for (const problem of error.problems) process.stderr.write(`${id}: ${problemText(problem, 'en')}\n`);
  }
}

function demandsOf(lists: readonly string[]): Demand[] {
  return lists
    .flatMap((list) => list.split(','))
    .map((name) => {
      const demand = DEMANDS.find((known) => known === name.trim());
      if (!demand) throw new CliError(`--only: there is no demand "${name}"; there are: ${DEMANDS.join(', ')}`);
      return demand;
    });
}

/** The prover can't know what the task means, so the author is shown how some other attempts are graded. */
function attemptsText({ findings }: Proof, language: Language): string {
  const t = labMessages[language];
  const lines = attemptsToReview(findings).map(
    ({ change, passes }) => `       ${passes ? t.passes : t.fails}: ${change}\n`,
  );
  return lines.length > 0 ? `  note ${t.isIntended}\n${lines.join('')}` : '';
}

function mutantsText({ tried, of }: Proof['mutants'], language: Language): string {
  const t = labMessages[language];
  return `  note ${t.mutants(tried, of)}${tried < of ? t.allMutants : ''}\n`;
}

function findingText({ holds, title, detail, problems, evidence }: Finding, label: string, language: Language): string {
  if (holds) return `  ok   ${title[language]}${detail ? labMessages[language].detail(detail) : ''}\n`;
  return [
    ...problems.map((problem) => `  ${label} ${title[language]}: ${problemText(problem, language)}\n`),
    ...evidenceLines(evidence, language).map((line) => `       ${line}\n`),
  ].join('');
}
